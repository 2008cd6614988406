package io.vedette.sentinel.redis.core;

import io.vedette.client.Reply;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.sentinel.monitor.Tilt;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

/**
 * The state machine of a sentinel that monitors any number of plain Redis masters. After each
 * input, the caller must execute the effects from {@link #drainEffects} before it delivers the next
 * input.
 */
public final class RedisSentinelCore {
  /** The position of the host in {@code SENTINEL MONITOR}. */
  public static final int MONITOR_HOST = 3;

  private static final long SAVE_AGAIN_MS = 1_000;

  /** Time between inputs beyond this limit counts as a local pause, not as silence of others. */
  private static final long LOCAL_PAUSE_THRESHOLD_MS = 200;

  final SentinelContext context;
  final Map<String, MasterMonitor> masterMonitors = new LinkedHashMap<>();
  private final Map<Long, MasterMonitor> byLink = new HashMap<>();
  private Tilt tilt;
  private boolean hasStarted;
  private final RedisSentinelReplies replies;

  public RedisSentinelCore(LocalSentinel self, RandomGenerator random, long nowMs) {
    context = new SentinelContext(self, random, nowMs);
    tilt = new Tilt((int) SentinelInterval.TILT_PERIOD.standardMs, nowMs);
    replies = new RedisSentinelReplies(this);
  }

  /** Removes and returns the pending effects. */
  public List<RedisSentinelEffect> drainEffects() {
    return context.drainEffects();
  }

  /** Runs periodic work. Call it every 20 to 50 ms. */
  public void tick(long nowMs) {
    at(nowMs);
    context.tick();
    if (tilt.tryExit(nowMs)) {
      context.publishEvent("-tilt", "#tilt mode exited");
    }
    masterMonitors.values().forEach(masterMonitor -> masterMonitor.tick(tilt.isActive()));
  }

  private void at(long nowMs) {
    if (!hasStarted) {
      // Start timing now, so that a slow startup does not trigger tilt mode.
      hasStarted = true;
      tilt = new Tilt((int) SentinelInterval.TILT_PERIOD.standardMs, nowMs);
      context.startedAtMs = nowMs;
    }
    if (nowMs - context.nowMs > LOCAL_PAUSE_THRESHOLD_MS) {
      discountLocalPause(nowMs - context.nowMs - LOCAL_PAUSE_THRESHOLD_MS);
    }
    boolean wasActive = tilt.isActive();
    tilt.onInput(nowMs, ms(SentinelInterval.TILT_TRIGGER), ms(SentinelInterval.TILT_PERIOD));
    context.nowMs = nowMs;
    if (tilt.isActive() && !wasActive) {
      context.publishEvent("+tilt", "#tilt mode entered");
    }
  }

  private void discountLocalPause(long localPauseMs) {
    masterMonitors.values().stream()
        .flatMap(masterMonitor -> masterMonitor.instances().stream())
        .forEach(instance -> instance.link.discountPause(localPauseMs));
  }

  /**
   * Called when a connection is established and its handshake is sent.
   *
   * @param localHost the local address
   */
  public void onConnected(long link, String localHost, long nowMs) {
    at(nowMs);
    MasterMonitor masterMonitor = byLink.get(link);
    if (masterMonitor != null) {
      Instance instance = masterMonitor.find(link);
      instance.link.onOpened(localHost, nowMs);
      masterMonitor.onConnected(instance);
    }
  }

  public void closed(long link, long nowMs) {
    at(nowMs);
    MasterMonitor masterMonitor = byLink.get(link);
    if (masterMonitor != null) {
      masterMonitor.find(link).link.closed();
    }
  }

  /** Called when a connection attempt is refused. */
  public void refused(long link, long nowMs) {
    at(nowMs);
    MasterMonitor masterMonitor = byLink.get(link);
    if (masterMonitor != null) {
      masterMonitor.find(link).link.refused();
      masterMonitor.evaluate(tilt.isActive());
    }
  }

  public void onReply(long link, Reply reply, long nowMs) {
    at(nowMs);
    MasterMonitor masterMonitor = byLink.get(link);
    if (masterMonitor != null) {
      InstanceLink from = masterMonitor.find(link).link;
      if (!from.awaited.isEmpty()) {
        from.awaited.poll().accept(reply);
        masterMonitor.evaluate(tilt.isActive());
      }
    }
  }

  /** Handles a message on {@value Hello#CHANNEL}, from a server or this sentinel's port. */
  public void onHello(String text, long nowMs) {
    at(nowMs);
    Hello.parse(text)
        .filter(hello -> !hello.runId().equals(context.id))
        .ifPresent(hello -> {
          MasterMonitor masterMonitor = masterMonitors.get(hello.name());
          if (masterMonitor != null) {
            masterMonitor.onHello(hello);
          }
        });
  }

  /**
   * Executes a SENTINEL subcommand.
   *
   * @param args all arguments, including the command and subcommand names
   */
  public void answer(List<String> args, long nowMs, ReplyBuffer out) {
    at(nowMs);
    replies.write(args, out);
  }

  /** Whether the command names a host that must be looked up before it can be answered. */
  public boolean needsLookup(List<String> args) {
    return args.size() > MONITOR_HOST
        && args.get(1).equalsIgnoreCase("monitor")
        && !HostNameCache.isAddress(args.get(MONITOR_HOST))
        && context.settings.resolvesNames();
  }

  /**
   * Records the result of a DNS lookup.
   *
   * @param address null if the lookup failed
   */
  public void onResolved(String host, String address, long nowMs) {
    at(nowMs);
    context.names.onResolved(host, address);
  }

  /** Records whether saving the state succeeded. */
  public void onSaved(boolean isOnDisk) {
    context.isUnsaved = !isOnDisk;
    if (!isOnDisk) {
      context.saveIn(SAVE_AGAIN_MS);
    }
  }

  public long ms(SentinelInterval period) {
    return context.ms(period);
  }

  /** Returns the SENTINEL SIMULATE-FAILURE flags as a bit mask. */
  public int crashFlags() {
    return context.crashPoints.stream().mapToInt(point -> 1 << point.ordinal()).sum();
  }

  /** The masters' lines in INFO. */
  public List<String> infoLines() {
    return replies.infoLines();
  }

  /** Whether any address that a hello message announces as a sentinel receives a password. */
  public boolean isPeerPasswordExposed() {
    return !context.settings.passwordOfSentinels().isEmpty()
        && !context.settings.allowedPeers().isRestricted();
  }

  public Collection<String> names() {
    return masterMonitors.keySet();
  }

  public long tiltMs(long nowMs) {
    return tilt.activeMs(nowMs);
  }

  boolean isTilted() {
    return tilt.isActive();
  }

  /** The state as lines of {@code sentinel.conf}. */
  public List<StateLine> lines() {
    return StateLines.of(this);
  }

  /**
   * Loads lines of {@code sentinel.conf}, which may be in any order.
   *
   * @param lines the arguments after {@code sentinel}
   * @param refused receives the index of each invalid line and the reason
   */
  public void load(List<List<String>> lines, BiConsumer<Integer, String> refused) {
    new StateReader(this, refused).load(lines);
  }

  /** Starts monitoring a new master. */
  MasterMonitor monitor(String name, Endpoint endpoint, MasterSettings settings) {
    MasterMonitor masterMonitor =
        new MasterMonitor(context, new MonitoredMaster(name, settings, context.names), byLink);
    masterMonitor.master.server = masterMonitor.connect(endpoint, true);
    masterMonitors.put(name, masterMonitor);
    context.warn(
        masterMonitor.master,
        "+monitor",
        masterMonitor.master.describe() + " quorum " + settings.quorum);
    return masterMonitor;
  }

  void remove(MasterMonitor masterMonitor) {
    masterMonitor.instances().forEach(masterMonitor::drop);
    masterMonitors.remove(masterMonitor.master.name);
  }
}
