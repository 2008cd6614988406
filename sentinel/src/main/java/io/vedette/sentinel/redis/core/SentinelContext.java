package io.vedette.sentinel.redis.core;

import io.vedette.client.Reply;
import io.vedette.protocol.topology.Endpoint;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * State shared by all {@link MasterMonitor}s: this sentinel's identity, settings, current epoch,
 * time and pending effects.
 */
final class SentinelContext {
  private static final long MIN_VALID_MS = 5_000;
  private static final int VALID_PERIODS = 2;

  final String id;
  final RandomGenerator random;
  final LocalSentinelSettings settings;
  final HostNameCache names = new HostNameCache(this);

  /** The intervals that SENTINEL DEBUG has overridden. */
  final Map<SentinelInterval, Long> periodsMs = new EnumMap<>(SentinelInterval.class);

  final Set<CrashPoint> crashPoints = EnumSet.noneOf(CrashPoint.class);
  long epoch;
  long nowMs;
  long startedAtMs;

  /** Set if saving failed. Votes then do not count, because a restart could allow a second one. */
  boolean isUnsaved;

  private List<RedisSentinelEffect> effects = new ArrayList<>();
  private final List<RedisSentinelEffect> pendingEvents = new ArrayList<>();
  private boolean mustSave;
  private long saveDueMs = Long.MAX_VALUE;
  private RedisSentinelEffect.Crash crash;
  private long links;

  SentinelContext(LocalSentinel self, RandomGenerator random, long nowMs) {
    this.id = self.id();
    this.settings = new LocalSentinelSettings(self);
    this.random = random;
    this.nowMs = nowMs;
  }

  long ms(SentinelInterval period) {
    return periodsMs.getOrDefault(period, period.standardMs);
  }

  /** Returns how long a report that is repeated at this interval stays valid. */
  long validMs(SentinelInterval period) {
    return Math.max(MIN_VALID_MS, VALID_PERIODS * ms(period));
  }

  /**
   * Removes and returns the pending effects. Commands precede the save, because they carry no votes
   * and a delayed candidate would let rivals start. Events and scripts follow the save.
   */
  List<RedisSentinelEffect> drainEffects() {
    List<RedisSentinelEffect> taken = crash == null ? effects : new ArrayList<>();
    effects = new ArrayList<>();
    if (mustSave) {
      mustSave = false;
      saveDueMs = Long.MAX_VALUE;
      taken.add(new RedisSentinelEffect.Save());
    }
    taken.addAll(pendingEvents);
    pendingEvents.clear();
    if (crash != null) {
      taken.add(crash);
    }
    return taken;
  }

  void order(RedisSentinelEffect order) {
    effects.add(order);
  }

  void save() {
    mustSave = true;
  }

  /** Defers the save to a later tick, to batch changes into one write. */
  void saveIn(long ms) {
    saveDueMs = Math.min(saveDueMs, nowMs + ms);
  }

  void tick() {
    names.forgetUnused();
    if (nowMs >= saveDueMs) {
      save();
    }
  }

  void checkCrashPoint(CrashPoint point) {
    if (crashPoints.contains(point)) {
      crash = new RedisSentinelEffect.Crash(point.text);
    }
  }

  InstanceLink connectServer(Endpoint endpoint, MasterSettings master) {
    InstanceLink link = new InstanceLink(++links, nowMs);
    effects.add(
        new RedisSentinelEffect.Connect(
            link.id,
            endpoint,
            master.user,
            master.password,
            master.commandName("AUTH"),
            master.commandName("SUBSCRIBE")));
    return link;
  }

  InstanceLink connectSentinel(Endpoint endpoint) {
    InstanceLink link = new InstanceLink(++links, nowMs);
    effects.add(
        new RedisSentinelEffect.Connect(
            link.id, endpoint, settings.user(), settings.passwordOfSentinels(), "AUTH", null));
    return link;
  }

  void disconnect(Instance instance) {
    effects.add(new RedisSentinelEffect.Disconnect(instance.link.id));
  }

  /** Sends a command, unless the connection is closed or has too many pending replies. */
  void send(InstanceLink link, Consumer<Reply> answer, String... words) {
    if (link.isOpen() && link.awaited.size() < InstanceLink.MAX_AWAITED) {
      link.awaited.add(answer);
      effects.add(new RedisSentinelEffect.Send(link.id, link.openings(), List.of(words)));
    }
  }

  /** Advances the current epoch if the given one is higher. */
  void raiseEpoch(long newEpoch, MonitoredMaster master) {
    if (newEpoch > epoch) {
      epoch = newEpoch;
      save();
      warn(master, "+new-epoch", Long.toString(newEpoch));
    }
  }

  /** Publishes a warning event and runs the master's notification script. */
  void warn(MonitoredMaster master, String type, String message) {
    pendingEvents.add(new RedisSentinelEffect.Publish(type, message, true));
    if (!master.settings.notificationScript.isEmpty()) {
      runScript(master.settings.notificationScript, List.of(type, message));
    }
  }

  void publishEvent(String type, String message) {
    pendingEvents.add(new RedisSentinelEffect.Publish(type, message, false));
  }

  void runScript(String program, List<String> arguments) {
    pendingEvents.add(new RedisSentinelEffect.Run(program, arguments));
  }
}
