package io.vedette.node.subsystem.confirm;

import io.vedette.node.engine.reply.Durability;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.engine.wait.OffsetCondition;
import io.vedette.node.engine.wait.OffsetWait;
import io.vedette.node.engine.wait.ReplicatedStream;
import io.vedette.node.engine.wait.WaiterId;
import io.vedette.protocol.confirm.ConfirmPolicy;

/**
 * Tracks the replication offset up to which one confirmation policy is satisfied. One wait covers
 * all held replies; writes that arrive during it are covered by the next. Confined to the shard's
 * thread.
 */
final class ConfirmedOffset {
  /** The time that replicas with full disks get to store a write in their reserved space. */
  private static final long MAX_BLOCKED_MS = 1_000;

  final ConfirmPolicy policy;

  private final ShardClock clock;
  private final ReplicatedStream stream;
  private final WaiterId waiter;
  private final OffsetCondition condition;

  private long confirmedOffset = Durability.NOTHING;
  private boolean isWaiting;

  /** How long there have been too few replicas. */
  private long underReplicatedForMs;

  /** How long the offset has not advanced while too many disks have errors. */
  private long blockedForMs;

  ConfirmedOffset(ConfirmPolicy policy, ShardClock clock, ReplicatedStream stream) {
    this.policy = policy;
    this.clock = clock;
    this.stream = stream;
    this.waiter = WaiterId.withoutSession(WaiterId.Owner.CONFIRMATION, policy.ordinal());
    this.condition = new OffsetCondition.Confirmed(policy, false);
  }

  /** Clears the confirmed offset and cancels the wait. */
  void reset() {
    cancelWait();
    confirmedOffset = Durability.NOTHING;
    underReplicatedForMs = 0;
    blockedForMs = 0;
  }

  void cancelWait() {
    if (isWaiting) {
      isWaiting = false;
      stream.waits().cancel(waiter::equals);
    }
  }

  /** Waits for the confirmation of all writes so far, unless a wait is in progress. */
  void awaitWrites() {
    if (!isWaiting) {
      isWaiting = true;
      OffsetWait request =
          new OffsetWait(waiter, stream.writtenOffset(), condition, OffsetWait.NO_DEADLINE, false);
      stream.waits().await(request, clock.monotonicMs());
    }
  }

  void onWaitEnded() {
    isWaiting = false;
  }

  /** Returns the confirmed offset as of the last {@link #advance}. */
  long confirmedOffset() {
    return confirmedOffset;
  }

  /** Recomputes the offset from the replicas and the disk; returns whether it advanced. */
  boolean advance() {
    long reached = stream.quorum().confirmedOffset(policy);
    boolean hasAdvanced = reached > confirmedOffset;
    confirmedOffset = Math.max(confirmedOffset, reached);
    blockedForMs = hasAdvanced ? 0 : blockedForMs;
    return hasAdvanced;
  }

  /**
   * @param hasDiskError whether the master has one, so that it cannot continue without the replicas
   */
  void trackFailingDisks(boolean hasDiskError, long passedMs) {
    boolean isBlocked = hasDiskError && isWaiting && !stream.quorum().hasEnoughDisks(policy);
    blockedForMs = isBlocked ? blockedForMs + passedMs : 0;
  }

  /** Returns the offset beyond which nothing is confirmed until a disk is repaired. */
  long reachableOffset(Durability disk) {
    return blockedForMs >= disk.extendTimeoutMs(MAX_BLOCKED_MS)
        ? confirmedOffset
        : disk.reachableOffset(stream.quorum().needsOwnDisk(policy));
  }

  void trackMissingReplicas(long passedMs) {
    underReplicatedForMs = hasTooFewReplicas() ? underReplicatedForMs + passedMs : 0;
  }

  /**
   * Whether there have been too few replicas for at least {@code ms}. This ends when the replicas
   * return, not with the next tick.
   */
  boolean lacksReplicas(long ms) {
    return underReplicatedForMs >= ms && hasTooFewReplicas();
  }

  private boolean hasTooFewReplicas() {
    return !stream.isReplica() && !stream.quorum().hasEnoughReplicas(policy, clock.monotonicMs());
  }
}
