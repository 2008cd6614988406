package io.vedette.node.subsystem.replication;


/**
 * Decides whether the replication settings forbid a client's reads or writes. Confined to the
 * shard's thread.
 */
public final class ReplicationGuards {
  private final Replication replication;
  private final ReplicationSettings settings;
  private int goodReplicas;

  ReplicationGuards(Replication replication) {
    this.replication = replication;
    this.settings = replication.settings();
  }

  void countGoodReplicas(long nowMs) {
    goodReplicas =
        settings.minReplicasToWrite > 0 ? replication.replicas().goodReplicaCount(nowMs) : 0;
  }

  /** Whether a client's write must be refused because this is a replica. */
  public boolean isReadOnly() {
    return replication.isReplica() && settings.readOnly;
  }

  /** Whether there are fewer good replicas than {@code min-replicas-to-write} requires. */
  public boolean lacksReplicas() {
    if (replication.isReplica() || goodReplicas >= settings.minReplicasToWrite) {
      return false;
    }
    // Recount: a replica may have connected, or the setting may have changed.
    countGoodReplicas(replication.tickedAtMs());
    return goodReplicas < settings.minReplicasToWrite;
  }

  /** Whether data commands are refused with MASTERDOWN. */
  public boolean refusesStaleReads() {
    return replication.isReplica()
        && !settings.serveStaleData
        && !replication.replicaRole().master().isUp();
  }
}
