package io.vedette.node.subsystem.replication.master;

import io.vedette.node.subsystem.replication.common.ReplicationState;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Decides whether acknowledgments count on a master. A replica forgets its fence when it restarts,
 * and may then acknowledge a write that the master's successor lacks. Confined to the shard's
 * thread.
 */
public final class AckGate {
  private final ReplicationState state;
  private final ConnectedReplicas replicas;
  private BooleanSupplier hasLease = () -> true;
  private boolean wasClosed;

  /** The epoch in which this master last answered a fence, and its links at that moment. */
  private long fencedEpoch = -1;

  private List<ReplicaProgress> linksAtFence = List.of();

  public AckGate(ReplicationState state, ConnectedReplicas replicas) {
    this.state = state;
    this.replicas = replicas;
  }

  public void requireLease(BooleanSupplier isHeld) {
    hasLease = isHeld;
  }

  /** Returns whether a wait may succeed now. A refusal is remembered for {@link #tryReopen}. */
  boolean tryPass() {
    boolean isOpen = hasLease.getAsBoolean();
    wasClosed |= !isOpen;
    return isOpen;
  }

  /**
   * Ignores the links that open from now on. A master keeps its lease during a handover, so the
   * lease can outlast a failover of its successor.
   */
  public void onFenceAnswered() {
    if (fencedEpoch != state.epoch()) {
      fencedEpoch = state.epoch();
      linksAtFence = List.copyOf(replicas.attached());
    }
  }

  /** Decides whether the replica's next acknowledgment counts. */
  void judge(ReplicaProgress replica) {
    replica.setFrozen(
        !tryPass() || fencedEpoch == state.epoch() && !linksAtFence.contains(replica));
  }

  /** Counts the acknowledgments that arrived without a lease; returns whether it has returned. */
  boolean tryReopen() {
    if (!wasClosed || !tryPass()) {
      return false;
    }
    wasClosed = false;
    replicas.attached().forEach(this::judge);
    return true;
  }
}
