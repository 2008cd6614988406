package io.vedette.node.subsystem.replication.master;

import io.vedette.node.engine.wait.OffsetCondition;
import io.vedette.node.engine.wait.OffsetCondition.Applied;
import io.vedette.node.engine.wait.OffsetCondition.Confirmed;
import io.vedette.node.engine.wait.OffsetCondition.Fsynced;
import io.vedette.node.engine.wait.OffsetCondition.MajorityDurable;
import io.vedette.node.engine.wait.OffsetCondition.Persisted;
import io.vedette.node.engine.wait.WaitCounts;
import io.vedette.node.subsystem.replication.common.ReplicationState;
import io.vedette.protocol.confirm.ConfirmPolicy;
import java.util.function.Predicate;

/**
 * Defines each {@link OffsetCondition}: whether the shard's copies meet it, and what they must be
 * asked to do so that they will. Confined to the shard's thread.
 */
public final class ShardProgress {
  private final ReplicationState state;
  private final ReplicaOffsets replicas;
  private final ReplicaQuorum quorum;
  private final ShardPersistence persistence;
  private final AckGate gate;

  public ShardProgress(
      ReplicationState state,
      ReplicaOffsets replicas,
      ReplicaQuorum quorum,
      ShardPersistence persistence,
      AckGate gate) {
    this.state = state;
    this.replicas = replicas;
    this.quorum = quorum;
    this.persistence = persistence;
    this.gate = gate;
  }

  /** No condition becomes met while the {@link AckGate} is closed. */
  boolean isMet(OffsetCondition condition, long offset) {
    return switch (condition) {
      case Applied(int wanted) -> replicas.acknowledged(offset) >= wanted;
      case Fsynced(int local, int wanted) ->
          localFsyncs(offset) >= local && replicas.fsynced(offset) >= wanted;
      case Confirmed(ConfirmPolicy policy, boolean needsLocalFsync) ->
          quorum.confirmedOffset(policy) >= offset
              && (!needsLocalFsync || state.disk().durableOffset() >= offset);
      case MajorityDurable() -> quorum.majorityDurableOffset() >= offset && gate.tryPass();
      case Persisted persisted -> isPersisted(persisted, offset) && gate.tryPass();
    };
  }

  private int localFsyncs(long offset) {
    return state.disk().isEnabled() && state.disk().durableOffset() >= offset && gate.tryPass()
        ? 1
        : 0;
  }

  private boolean isPersisted(Persisted wanted, long offset) {
    long snapshotOffset = wanted.snapshotOffset();
    Predicate<ReplicaProgress> hasPersisted =
        replica -> ShardPersistence.hasPersisted(replica, offset, snapshotOffset);
    return (!wanted.needsLocalDisk() || persistence.isPersisted(offset, snapshotOffset))
        && (wanted.countsNextVoters()
            ? quorum.isNextMajority(hasPersisted)
            : quorum.isMet(ConfirmPolicy.MAJORITY, hasPersisted));
  }

  /** Returns the acknowledgment that a condition needs from the replicas; null for none. */
  AckRequests.Kind neededAck(OffsetCondition condition) {
    return switch (condition) {
      case Applied(int wanted) -> ack(wanted, false);
      case Fsynced(_, int wanted) -> ack(wanted, true);
      case Confirmed(ConfirmPolicy policy, _) ->
          ack(quorum.minReplicas(policy), policy.wantsDisk());
      case MajorityDurable() ->
          ack(quorum.minReplicas(ConfirmPolicy.IN_SYNC), state.disk().isEnabled());
      // The request for the replicas' files includes one for an acknowledgment.
      case Persisted _ -> null;
    };
  }

  private static AckRequests.Kind ack(int replicas, boolean isOnDisk) {
    if (replicas <= 0) {
      return null;
    }
    return isOnDisk ? AckRequests.Kind.FSYNCED : AckRequests.Kind.APPLIED;
  }

  /** Starts the disk writes that a condition needs. */
  void requestDiskWrites(OffsetCondition condition, long offset) {
    switch (condition) {
      case Applied _ -> {}
      case Fsynced(int local, _) -> requestLocalFsync(local > 0, offset);
      case Confirmed(ConfirmPolicy policy, boolean needsLocalFsync) -> {
        state.disk().requestWrite(offset);
        requestLocalFsync(needsLocalFsync || quorum.needsOwnDisk(policy), offset);
      }
      case MajorityDurable() -> requestLocalFsync(state.disk().isEnabled(), offset);
      case Persisted(long snapshotOffset, _, _) -> {
        onUnmet(condition, offset);
        if (snapshotOffset >= 0) {
          persistence.requestSnapshot(snapshotOffset);
        }
        persistence.requestFsync(offset);
      }
    }
  }

  /** Called while work waits for the condition. */
  void onUnmet(OffsetCondition condition, long offset) {
    if (condition instanceof Confirmed(ConfirmPolicy policy, _)) {
      quorum.incompleteVoters().onUnconfirmed(policy, offset);
    }
    boolean needsVoters =
        switch (condition) {
          case Applied _, Fsynced _ -> false;
          case Confirmed(ConfirmPolicy policy, _) -> policy.countsCopies();
          case MajorityDurable _ -> true;
          case Persisted persisted -> !persisted.countsNextVoters();
        };
    if (needsVoters) {
      quorum.markNeeded();
    }
  }

  private void requestLocalFsync(boolean isNeeded, long offset) {
    if (isNeeded) {
      state.disk().requestSync(offset);
    }
  }

  WaitCounts counts(OffsetCondition condition, long offset) {
    return condition instanceof Fsynced
        ? new WaitCounts(localFsyncs(offset), replicas.fsynced(offset))
        : new WaitCounts(0, replicas.acknowledged(offset));
  }
}
