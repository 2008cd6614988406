package io.vedette.sentinel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.ToMember;
import io.vedette.control.message.ToSentinel;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.sentinel.SentinelCore;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.LedgerCodec;
import io.vedette.sentinel.consensus.LedgerEvent;
import io.vedette.sentinel.consensus.LedgerState;
import io.vedette.sentinel.effect.Effect;
import io.vedette.sentinel.effect.SentinelEvent;
import io.vedette.sentinel.history.ChangeHistory;
import io.vedette.sentinel.history.HistoryEntry;
import io.vedette.sentinel.monitor.LivenessEnd;
import io.vedette.sentinel.monitor.TickScheduler;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * A sentinel with the real core and a simulated disk, whose sync takes a millisecond unless it is
 * slowed down. A write that a crash interrupts may or may not be on the disk.
 */
final class SimSentinel extends Process {
  private static final int SYNC_MS = 1;

  /** The sync time of a disk whose writes never complete. */
  static final int NEVER = Integer.MAX_VALUE;

  /** The configuration, which is read at each start. */
  SentinelConfig config;

  private final Cluster cluster;
  private LedgerState disk = LedgerState.EMPTY;
  private final Set<Endpoint> livenessConnections = new HashSet<>();

  /** Liveness connections that a network partition has silently broken. */
  private final Set<Endpoint> deaf = new HashSet<>();

  final List<SentinelEvent> events = new ArrayList<>();
  final ChangeHistory history = new ChangeHistory();
  private int syncMs = SYNC_MS;
  private int syncJitterMs;
  private List<LedgerEvent> writing = List.of();
  SentinelCore core;

  /** Why the sentinel has exited by itself; empty if it has not. */
  String failure = "";

  SimSentinel(Cluster cluster, SentinelConfig config) {
    super(cluster.world, config.control(), 1.0);
    this.cluster = cluster;
    this.config = config;
  }

  /** What a restart would recover. */
  LedgerState durable() {
    return disk;
  }

  @Override
  void onStart() {
    cluster.invariants.checkEpoch(this);
    core = new SentinelCore(config, new Random(world.random.nextLong()), durable(), clockMs());
    every(
        TickScheduler.BUSY_MS,
        () -> {
          if (world.isPartitioned()) {
            livenessConnections.stream()
                .filter(endpoint -> !isReachable(endpoint))
                .forEach(deaf::add);
          }
          tickIfDue();
        });
    core.onSettings(cluster.settings);
    perform(core.tick(clockMs()));
  }

  @Override
  void onCrash() {
    if (world.random.nextBoolean()) {
      write();
    }
    writing = List.of();
    cluster.membership.forget(this);
    livenessConnections.clear();
    deaf.clear();
  }

  /** Replaces the directory of this sentinel, which is stopped. */
  void replaceLedger(LedgerState state) {
    disk = state;
  }

  void receive(ToSentinel message) {
    world.note(message);
    perform(core.onMessage(message, clockMs()));
  }

  /** Sets the duration of each disk write, including one in progress. */
  void slowDisk(int ms) {
    slowDisk(ms, 0);
  }

  /** Like {@link #slowDisk(int)}, but adds a random time to each sync. */
  void slowDisk(int ms, int jitterMs) {
    syncMs = ms;
    syncJitterMs = jitterMs;
    if (isUp()) {
      perform(core.onDiskHealthChanged(ms == NEVER ? "No space left on device" : "", clockMs()));
      sync();
    }
  }

  void healDisk() {
    slowDisk(SYNC_MS);
  }

  private void write() {
    for (LedgerEvent event : writing) {
      disk = disk.apply(LedgerCodec.decodeEvent(LedgerCodec.encode(event)));
    }
    cluster.invariants.checkEpoch(this);
  }

  /** The journal syncs each event separately, which matters on a slow disk. */
  private int writeMs(int events) {
    int jitterMs = syncJitterMs == 0 ? 0 : world.random.nextInt(syncJitterMs);
    return syncMs == SYNC_MS ? SYNC_MS : events * (syncMs + jitterMs);
  }

  private void sync() {
    List<LedgerEvent> write = writing;
    if (syncMs != NEVER && !write.isEmpty()) {
      later(
          writeMs(write.size()),
          () -> {
            if (writing == write) {
              write();
              writing = List.of();
              perform(core.onPersisted(clockMs()));
            }
          });
    }
  }

  void perform(List<Effect> effects) {
    effects.forEach(this::perform);
    if (clockMs() >= core.tickDueMs()) {
      later(0, this::tickIfDue);
    }
  }

  private void tickIfDue() {
    if (clockMs() >= core.tickDueMs()) {
      perform(core.tick(clockMs()));
    }
  }

  private void perform(Effect effect) {
    switch (effect) {
      case Effect.Persist(var events) -> {
        assertThat(writing).as("one write at a time").isEmpty();
        writing = events;
        sync();
      }
      case Effect.Send send -> send(send);
      case Effect.OpenLivenessConnection(var endpoint) -> {
        livenessConnections.add(endpoint);
        deaf.remove(endpoint);
        connect(endpoint);
      }
      case Effect.CloseLivenessConnection(var endpoint) -> livenessConnections.remove(endpoint);
      case Effect.Emit(var event) -> {
        world.note(event);
        events.add(event);
      }
      case Effect.RecordOutages(var entries) -> entries.forEach(history::add);
      case Effect.RecordChanges(var changes, boolean isLeader) ->
          changes.forEach(it -> history.add(new HistoryEntry(world.nowMs(), isLeader, it)));
      case Effect.DownMember(var member) -> cluster.membership.downIfDead(member);
      case Effect.InviteMember(var member) -> cluster.membership.invited.add(member);
      case Effect.Fail(String reason) -> {
        failure = reason;
        later(1, this::crash);
      }
      case Effect.Stop _ -> later(1 + world.random.nextInt(300), this::crash);
      case Effect.Publish _, Effect.Explain _ -> {}
    }
  }

  private void send(Effect.Send send) {
    cluster.invariants.onSend(this, send.to(), send.message());
    if (send.message() instanceof ToMember toMember && cluster.nodes.containsKey(send.to())) {
      SimNode node = cluster.nodes.get(send.to());
      world.send(control, send.to(), () -> node.receive(toMember));
    } else if (send.message() instanceof ToSentinel toSentinel) {
      SimSentinel peer = cluster.sentinels.get(send.to());
      world.send(control, send.to(), () -> peer.receive(toSentinel));
    }
  }

  /** Opens a liveness connection. The host's kernel accepts it even if the process is paused. */
  private void connect(Endpoint endpoint) {
    if (!livenessConnections.contains(endpoint)) {
      return;
    }
    SimNode node = cluster.nodeOf(endpoint);
    if (!isReachable(endpoint)) {
      later(100, () -> connect(endpoint));
    } else if (node.isUp()) {
      later(1, () -> perform(core.onLivenessConnectionOpened(endpoint, clockMs())));
    } else {
      later(
          1,
          () -> {
            perform(core.onLivenessConnectionRefused(endpoint, clockMs(), clockMs()));
            later(100, () -> connect(endpoint));
          });
    }
  }

  private boolean isReachable(Endpoint copy) {
    Endpoint node = cluster.nodeOf(copy).control;
    return world.isReachable(control, node) && world.isReachable(node, control);
  }

  /** A node has crashed; its kernel closes the connections. */
  void onNodeCrash(SimNode node) {
    if (!isUp() || !world.isReachable(node.control, control)) {
      return;
    }
    for (Endpoint endpoint : List.copyOf(livenessConnections)) {
      if (cluster.nodeOf(endpoint) == node && !deaf.contains(endpoint)) {
        later(
            1,
            () -> {
              perform(
                  core.onLivenessConnectionClosed(endpoint, LivenessEnd.FIN, clockMs(), clockMs()));
              connect(endpoint);
            });
      }
    }
  }
}
