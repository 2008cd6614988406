package io.vedette.sentinel.failover;

import io.vedette.control.message.CatchUp;
import io.vedette.control.message.CaughtUp;
import io.vedette.control.message.Fence;
import io.vedette.control.message.FenceAck;
import io.vedette.control.message.ReplicationProgress;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.state.ProtocolState;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.effect.Outbox;
import io.vedette.sentinel.monitor.HealthMonitor;

/**
 * Transfers the ownership of copied slots to the target shard, the last step of a slot migration.
 * Run by the leader of an epoch.
 *
 * <p>The source master is fenced and stops accepting writes. The target master reports when it has
 * all earlier writes, and only then does the topology change. Both masters are reappointed in the
 * new epoch, so requests based on the old topology are rejected for their stale epoch.
 *
 * <pre>
 * FENCING --source fenced--> CATCHING_UP --target caught up--> READY --committed--> DONE
 * FENCING, CATCHING_UP --timeout--> RELEASING --committed--> DONE
 * </pre>
 *
 * <p>The fenced master accepts writes again when a committed topology reappoints it, with or
 * without the slots. At that point the outcome is final.
 */
final class SlotHandover {
  enum State implements ProtocolState<State> {
    FENCING,
    CATCHING_UP,
    READY,
    RELEASING,
    DONE;

    @Override
    public boolean canTransitionTo(State next) {
      return next == DONE
          || switch (this) {
            case FENCING -> next == CATCHING_UP || next == RELEASING;
            case CATCHING_UP -> next == READY || next == RELEASING;
            case READY -> next == RELEASING;
            case RELEASING, DONE -> false;
          };
    }
  }

  private static final int RESEND_INTERVAL_MS = 20;
  static final int MIN_TIMEOUT_MS = 500;
  private static final int SLOW_DISK_TIMEOUT_MS = 4_000;
  private static final int MAX_DOUBLINGS = 2;

  private final SentinelConfig config;
  private final SlotMove move;
  private final Shard from;
  private final Shard to;
  private final long epoch;
  private final long sinceMs;
  private State state = State.FENCING;
  private ReplicationProgress fencedAt;
  private long lastRequestMs;

  /**
   * @param from the source shard, as committed
   * @param to the target shard
   */
  SlotHandover(
      SentinelConfig config,
      SlotMove move,
      Shard from,
      Shard to,
      long epoch,
      long nowMs,
      Outbox out) {
    this.config = config;
    this.move = move;
    this.from = from;
    this.to = to;
    this.epoch = epoch;
    this.sinceMs = nowMs;
    ask(nowMs, out);
  }

  SlotMove move() {
    return move;
  }

  boolean isActive() {
    return state != State.DONE;
  }

  /** Whether the outcome is ready to be proposed. */
  boolean isDecided() {
    return state == State.READY || state == State.RELEASING;
  }

  /** Whether the source keeps the slots, because the target did not catch up in time. */
  boolean isReleasing() {
    return state == State.RELEASING;
  }

  private void ask(long nowMs, Outbox out) {
    lastRequestMs = nowMs;
    if (state == State.FENCING) {
      out.toNode(
          from.masterCopy().control(), new Fence(config.control(), from.name(), epoch, true, true));
    } else if (state == State.CATCHING_UP) {
      out.toNode(
          to.masterCopy().control(),
          new CatchUp(
              config.control(),
              to.name(),
              move.since(),
              epoch,
              fencedAt.replId(),
              fencedAt.appliedOffset()));
    }
  }

  void onFenceAck(FenceAck ack, long nowMs, Outbox out) {
    if (state == State.FENCING
        && ack.shard().equals(from.name())
        && from.isMaster(ack.node(), ack.incarnation())
        && ack.asked() == epoch
        && ack.epoch() == epoch) {
      fencedAt = ack.progress();
      transitionTo(State.CATCHING_UP);
      ask(nowMs, out);
    }
  }

  void onCaughtUp(CaughtUp caughtUp) {
    if (state == State.CATCHING_UP
        && caughtUp.move().equals(move.since())
        && to.isMaster(caughtUp.node(), caughtUp.incarnation())
        && caughtUp.replicationId().equals(fencedAt.replId())
        && caughtUp.offset() >= fencedAt.appliedOffset()) {
      transitionTo(State.READY);
    }
  }

  /** Returns the time allowed for this attempt, in which both shards may have to fsync. */
  int timeoutMs(HealthMonitor monitor, int failedAttempts) {
    boolean isSlow = isConfirmationSlow(from, monitor) || isConfirmationSlow(to, monitor);
    return (isSlow ? SLOW_DISK_TIMEOUT_MS : MIN_TIMEOUT_MS)
        << Math.min(failedAttempts, MAX_DOUBLINGS);
  }

  /** One slow replica among three voters delays nothing. */
  private static boolean isConfirmationSlow(Shard shard, HealthMonitor monitor) {
    return monitor.hasSlowDisk(shard, shard.master())
        || shard.voters().nodes().stream().filter(node -> monitor.hasSlowDisk(shard, node)).count()
            >= shard.voters().half();
  }

  void tick(int timeoutMs, long nowMs, Outbox out) {
    if (state != State.FENCING && state != State.CATCHING_UP) {
      return;
    }
    if (nowMs - sinceMs >= timeoutMs) {
      transitionTo(State.RELEASING);
      out.emit("-slots-handover-timeout", text());
    } else if (nowMs - lastRequestMs >= RESEND_INTERVAL_MS) {
      ask(nowMs, out);
    }
  }

  /**
   * Applies this handover's change to the topology to be proposed. If the target shard has a new
   * master in the meantime, the slots are not transferred, because that master restarts the
   * migration and does not have the data.
   */
  Topology decide(Topology base) {
    Shard sourceShard = base.shard(from.name()).orElseThrow();
    if (state == State.READY && !isUnchanged(base)) {
      transitionTo(State.RELEASING);
    }
    if (sourceShard.epoch() == epoch) {
      transitionTo(State.DONE);
      return base;
    }
    Shard released =
        sourceShard.withMaster(sourceShard.master(), sourceShard.masterIncarnation(), epoch);
    if (state == State.RELEASING) {
      return base.with(released);
    }
    Shard targetShard = base.shard(to.name()).orElseThrow();
    Topology next =
        base.with(
            released.withSlots(sourceShard.slots().without(move.slots())),
            targetShard
                .withMaster(targetShard.master(), targetShard.masterIncarnation(), epoch)
                .withSlots(targetShard.slots().with(move.slots()))
                .withSlotsEpoch(epoch));
    return next.with(
            next.moves().stream()
                .map(m -> m.since().equals(move.since()) ? m.in(SlotMove.Phase.CLEANING) : m)
                .toList())
        .afterHandover();
  }

  private boolean isUnchanged(Topology base) {
    return base.moves().contains(move)
        && base.shard(from.name()).filter(now -> now.epoch() == from.epoch()).isPresent()
        && base.shard(to.name()).filter(now -> now.epoch() == to.epoch()).isPresent();
  }

  void onCommitted(Topology committed) {
    if (committed.shard(from.name()).filter(shard -> shard.epoch() == epoch).isPresent()) {
      transitionTo(State.DONE);
    }
  }

  private String text() {
    return move.slots() + " " + from.name() + " " + to.name();
  }

  private void transitionTo(State next) {
    state = state.transitionTo(next);
  }
}
