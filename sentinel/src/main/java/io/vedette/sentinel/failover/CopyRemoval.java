package io.vedette.sentinel.failover;

import io.vedette.control.message.Fence;
import io.vedette.control.message.FenceAck;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.ReplicationProgress;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.effect.Outbox;
import io.vedette.sentinel.monitor.CopyFailureDetector;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.monitor.MemberNames;
import io.vedette.sentinel.placement.CopyPlacement;
import java.util.Optional;

/**
 * Removes a replica from its shard without losing an acknowledged write. Run by the leader of an
 * epoch.
 *
 * <p>The replica may belong to the majority that confirmed a write. It is therefore fenced first,
 * so that it confirms no further writes. Then all other copies catch up with it, and only then is
 * it removed from the topology.
 *
 * <p>A replica that is down stops confirming writes once its master has also lost the connection to
 * it. The other copies must then reach the master's offset at that moment.
 *
 * <pre>
 * FENCING --fenced, or disconnected from its master--> CATCHING_UP --all caught up--> READY
 * FENCING, CATCHING_UP --timeout--> FAILED
 * READY --committed--> DONE
 * </pre>
 *
 * <p>After a failure the copy stays fenced, and its master is reappointed, as after any leader that
 * did not finish.
 */
final class CopyRemoval {
  enum State {
    FENCING,
    CATCHING_UP,
    READY,
    DONE,
    FAILED
  }

  private static final int ASK_AGAIN_MS = 20;
  private static final int GIVE_UP_MS = 900;

  private final SentinelConfig config;
  private final HealthMonitor monitor;
  private final Shard shard;
  private final CopyLocation copy;
  private final long epoch;
  private final long sinceMs;
  private State state = State.FENCING;
  private ReplicationProgress held;
  private long askedMs;

  /**
   * @param shard as committed, of whose replicas the copy is one
   */
  CopyRemoval(
      SentinelConfig config,
      HealthMonitor monitor,
      Shard shard,
      CopyPlacement.Drop drop,
      long epoch,
      long nowMs,
      Outbox out) {
    this.config = config;
    this.monitor = monitor;
    this.shard = shard;
    this.copy = drop.copy();
    this.epoch = epoch;
    this.sinceMs = nowMs;
    ask(nowMs, out);
  }

  boolean concerns(CopyPlacement.Drop drop) {
    return drop.shard().equals(shard.name()) && drop.copy().node().equals(copy.node());
  }

  boolean isActive() {
    return state == State.FENCING || state == State.CATCHING_UP || state == State.READY;
  }

  boolean hasFailed() {
    return state == State.FAILED;
  }

  private void ask(long nowMs, Outbox out) {
    askedMs = nowMs;
    out.toNode(copy.control(), new Fence(config.control(), shard.name(), epoch, false));
  }

  void onFenceAck(FenceAck ack) {
    if (state == State.FENCING
        && ack.shard().equals(shard.name())
        && ack.node().equals(copy.node())
        && ack.epoch() == epoch) {
      held = ack.progress();
      state = State.CATCHING_UP;
    }
  }

  void tick(long nowMs, Outbox out) {
    if (state == State.FENCING) {
      useMasterReportIfDown();
    }
    if (state == State.CATCHING_UP && shard.copies().stream().allMatch(this::hasWhatItHeld)) {
      state = State.READY;
    }
    if (state != State.FENCING && state != State.CATCHING_UP) {
      return;
    }
    if (nowMs - sinceMs >= GIVE_UP_MS) {
      state = State.FAILED;
      out.emit("-slave-removal-timeout", MemberNames.replica(shard, copy));
    } else if (state == State.FENCING && nowMs - askedMs >= ASK_AGAIN_MS) {
      ask(nowMs, out);
    }
  }

  /** What a copy that is down had is known by its master, from when it had lost it. */
  private void useMasterReportIfDown() {
    boolean isDown =
        monitor.copy(shard.name(), copy.node()).map(CopyFailureDetector::isDown).orElse(true);
    Optional<HealthReport> master = report(shard.masterCopy());
    if (isDown
        && master.isPresent()
        && monitor.copy(shard.name(), shard.master()).orElseThrow().reportedMs() >= sinceMs
        && master.get().replicas().stream()
            .noneMatch(replica -> replica.endpoint().equals(copy.endpoint()))) {
      held = master.get().progress();
      state = State.CATCHING_UP;
    }
  }

  private Optional<HealthReport> report(CopyLocation of) {
    return monitor
        .copy(shard.name(), of.node())
        .filter(seen -> !seen.isDown())
        .flatMap(CopyFailureDetector::report);
  }

  /** What it had of an older epoch was settled when that one's master was replaced. */
  private boolean hasWhatItHeld(CopyLocation other) {
    return other.node().equals(copy.node())
        || held.dataEpoch() < shard.epoch()
        || report(other)
            // An idle sentinel's last report may predate the loss of the copy's data.
            .filter(
                _ -> monitor.copy(shard.name(), other.node()).orElseThrow().reportedMs() >= sinceMs)
            .map(HealthReport::progress)
            .filter(has -> has.intact() && has.dataEpoch() == held.dataEpoch())
            .filter(has -> has.appliedOffset() >= held.appliedOffset())
            .isPresent();
  }

  /** What it proposes, on top of what is committed. */
  Topology decide(Topology base) {
    Optional<Shard> now = base.shard(shard.name());
    if (state != State.READY) {
      return base;
    }
    if (now.isEmpty()
        || now.get().epoch() != shard.epoch()
        || now.get().master().equals(copy.node())) {
      state = State.FAILED;
      return base;
    }
    return base.with(now.get().withoutCopy(copy.node()));
  }

  void onCommitted(Topology committed, Outbox out) {
    if (state == State.READY
        && committed
            .shard(shard.name())
            .filter(now -> now.copy(copy.node()).isPresent())
            .isEmpty()) {
      state = State.DONE;
      out.emit("-slave", MemberNames.replica(shard, copy));
    }
  }
}
