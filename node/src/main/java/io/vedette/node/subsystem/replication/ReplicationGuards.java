package io.vedette.node.subsystem.replication;

import io.vedette.node.subsystem.replication.common.ReplicationSettings;
import io.vedette.node.subsystem.replication.common.ReplicationState;
import io.vedette.node.subsystem.replication.master.ReplicaOffsets;

/**
 * Decides whether the replication settings forbid a client's reads or writes. Confined to the
 * shard's thread.
 */
public final class ReplicationGuards {

  private final ReplicationState state;
  private final ReplicaOffsets replicas;
  private final ReplicationSettings settings;
  private int goodReplicas;
  private long countedAtMs;

  ReplicationGuards(ReplicationState state, ReplicaOffsets replicas) {
    this.state = state;
    this.replicas = replicas;
    this.settings = state.settings();
  }

  void countGoodReplicas(long nowMs) {
    countedAtMs = nowMs;
    goodReplicas = settings.minReplicasToWrite > 0 ? replicas.goodReplicaCount(nowMs) : 0;
  }

  /** Whether a client's write must be refused because this is a replica. */
  public boolean isReadOnly() {
    return state.isReplica() && settings.readOnly;
  }

  /** Whether there are fewer good replicas than {@code min-replicas-to-write} requires. */
  public boolean lacksReplicas() {
    if (state.isReplica() || goodReplicas >= settings.minReplicasToWrite) {
      return false;
    }
    // Recount: a replica may have connected, or the setting may have changed.
    countGoodReplicas(countedAtMs);
    return goodReplicas < settings.minReplicasToWrite;
  }

  /** Whether data commands are refused with MASTERDOWN. */
  public boolean refusesStaleReads() {
    return state.isReplica() && !settings.serveStaleData && !state.master().isUp();
  }
}
