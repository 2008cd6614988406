package io.vedette.node.subsystem.control;

import io.vedette.control.message.CopyCondition;
import io.vedette.control.message.DiskHealth;
import io.vedette.control.message.Fence;
import io.vedette.node.engine.wait.OffsetCondition;
import io.vedette.node.engine.wait.OffsetWait;
import io.vedette.node.engine.wait.Quorum;
import io.vedette.node.engine.wait.ReplicatedStream;
import io.vedette.node.engine.wait.WaitResult;
import io.vedette.node.engine.wait.WaiterId;
import io.vedette.protocol.confirm.ConfirmPolicy;
import java.util.function.Consumer;

/**
 * Holds a master's answer to the fence of a slot handover until a majority of its own copies has
 * all its writes. The target keeps only the part of a transaction that concerns the moving keys, so
 * the other part must survive a failover too. Confined to the shard's thread.
 */
final class SlotFenceGate {
  /** Longer than any attempt of a slot handover. */
  private static final int MAX_WAIT_MS = 20_000;

  private final ReplicatedStream stream;

  /** The newest fence; null before the first. */
  private Fence fence;

  private boolean isDurable;

  /**
   * @param retry gets the fence when it may be answered
   */
  SlotFenceGate(ReplicatedStream stream, Consumer<Fence> retry) {
    this.stream = stream;
    stream
        .waits()
        .register(
            WaiterId.Owner.SLOT_FENCE,
            result -> {
              if (result.outcome() == WaitResult.Outcome.MET
                  && result.request().waiter().number() == fence.epoch()) {
                isDurable = true;
                retry.accept(fence);
              }
            });
  }

  /** Returns whether the master may answer. It must have stopped writing. */
  boolean tryPass(Fence received, CopyCondition state, long nowMs) {
    // Moving slots away may be the only remedy for a full disk. Under a weak policy, the sentinels
    // never exclude the missing replicas.
    if (state.disk() == DiskHealth.FAILED
        || !state.policy().countsCopies() && !hasWorkingMajority(nowMs)) {
      return true;
    }
    if (fence == null || received.epoch() > fence.epoch()) {
      fence = received;
      isDurable = false;

      // Replicas without an append-only file would never report an fsync.
      OffsetCondition condition =
          stream.quorum().canMajorityFsync() || !stream.quorum().isMajorityOnline()
              ? new OffsetCondition.MajorityDurable()
              : new OffsetCondition.Confirmed(ConfirmPolicy.IN_SYNC, false);
      WaiterId waiter = WaiterId.withoutSession(WaiterId.Owner.SLOT_FENCE, fence.epoch());
      stream
          .waits()
          .await(
              new OffsetWait(waiter, stream.writtenOffset(), condition, nowMs + MAX_WAIT_MS, false),
              nowMs);
    }
    return isDurable;
  }

  private boolean hasWorkingMajority(long nowMs) {
    Quorum quorum = stream.quorum();
    return quorum.isMajorityOnline()
        && quorum.hasEnoughReplicas(ConfirmPolicy.IN_SYNC, nowMs)
        && quorum.hasEnoughDisks(ConfirmPolicy.IN_SYNC);
  }
}
