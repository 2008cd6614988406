package io.vedette.sentinel.redis.watch;

import io.vedette.protocol.topology.Endpoint;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** This sentinel itself, and by which ways it acts: what all that it watches has in common. */
final class Station {
  private static final long LEAST_VALID_MS = 5_000;
  private static final int VALID_PERIODS = 2;

  final String id;
  final RandomGenerator random;
  final SelfSettings settings;
  final HostNames names = new HostNames(this);

  /** Those that SENTINEL DEBUG has changed. */
  final Map<Period, Long> periodsMs = new EnumMap<>(Period.class);

  final Set<CrashPoint> crashPoints = EnumSet.noneOf(CrashPoint.class);
  long epoch;
  long nowMs;
  long begunMs;

  /** The state could not be written. No vote counts then: once forgotten it may be given again. */
  boolean isUnsaved;

  private List<Order> orders = new ArrayList<>();
  private final List<Order> news = new ArrayList<>();
  private boolean mustSave;
  private long saveDueMs = Long.MAX_VALUE;
  private Order.Crash crash;
  private long links;

  Station(Self self, RandomGenerator random, long nowMs) {
    this.id = self.id();
    this.settings = new SelfSettings(self);
    this.random = random;
    this.nowMs = nowMs;
  }

  long ms(Period period) {
    return periodsMs.getOrDefault(period, period.standardMs);
  }

  /** For how long something counts that is heard once in such a period. */
  long validMs(Period period) {
    return Math.max(LEAST_VALID_MS, VALID_PERIODS * ms(period));
  }

  /**
   * Commands do not wait for the disk, since none carries a vote, and the longer a candidate keeps
   * silent the more rivals it gets. Clients and programs hear only what is saved.
   */
  List<Order> takeOrders() {
    List<Order> taken = crash == null ? orders : new ArrayList<>();
    orders = new ArrayList<>();
    if (mustSave) {
      mustSave = false;
      saveDueMs = Long.MAX_VALUE;
      taken.add(new Order.Save());
    }
    taken.addAll(news);
    news.clear();
    if (crash != null) {
      taken.add(crash);
    }
    return taken;
  }

  void order(Order order) {
    orders.add(order);
  }

  void save() {
    mustSave = true;
  }

  /** Leaves the saving to a tick, so that many changes are one write. */
  void saveIn(long ms) {
    saveDueMs = Math.min(saveDueMs, nowMs + ms);
  }

  void tick() {
    names.forgetUnused();
    if (nowMs >= saveDueMs) {
      save();
    }
  }

  void pass(CrashPoint point) {
    if (crashPoints.contains(point)) {
      crash = new Order.Crash(point.text);
    }
  }

  Link connectServer(Endpoint endpoint, MasterSettings master) {
    Link link = new Link(++links, nowMs);
    orders.add(
        new Order.Connect(
            link.id,
            endpoint,
            master.user,
            master.password,
            master.commandName("AUTH"),
            master.commandName("SUBSCRIBE")));
    return link;
  }

  Link connectSentinel(Endpoint endpoint) {
    Link link = new Link(++links, nowMs);
    orders.add(
        new Order.Connect(
            link.id, endpoint, settings.user(), settings.passwordOfSentinels(), "AUTH", null));
    return link;
  }

  void disconnect(Instance instance) {
    orders.add(new Order.Disconnect(instance.link.id));
  }

  /** Sends a command if the connection is open and not too much is without a reply. */
  void send(Link link, Consumer<Reply> answer, String... words) {
    if (link.isOpen() && link.awaited.size() < Link.MAX_AWAITED) {
      link.awaited.add(answer);
      orders.add(new Order.Send(link.id, link.openings(), List.of(words)));
    }
  }

  /** Raises the epoch to one that was heard of, or that begins. */
  void reach(long newEpoch, Master master) {
    if (newEpoch > epoch) {
      epoch = newEpoch;
      save();
      warn(master, "+new-epoch", Long.toString(newEpoch));
    }
  }

  /** Tells of what operators may want to be woken for. */
  void warn(Master master, String type, String message) {
    news.add(new Order.Publish(type, message, true));
    if (!master.settings.notificationScript.isEmpty()) {
      run(master.settings.notificationScript, List.of(type, message));
    }
  }

  void tell(String type, String message) {
    news.add(new Order.Publish(type, message, false));
  }

  void run(String program, List<String> arguments) {
    news.add(new Order.Run(program, arguments));
  }
}
