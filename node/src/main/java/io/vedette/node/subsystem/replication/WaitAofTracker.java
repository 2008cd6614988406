package io.vedette.node.subsystem.replication;

import io.vedette.node.engine.Durability;

/**
 * Implements WAITAOF on a master: checks the fsynced offsets of this copy and its replicas, and
 * requests an immediate fsync when a client waits. Times are monotonic milliseconds. Confined to
 * the shard's thread.
 */
public final class WaitAofTracker implements AckWaiters.Holders {
  /** Without an append-only file there is nothing local to wait for. */
  public static final String NO_FILE =
      "ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled.";

  private final Replication replication;
  private final WaitTracker waits;
  private Durability disk = Durability.NONE;

  WaitAofTracker(Replication replication) {
    this.replication = replication;
    this.waits = WaitTracker.untilFsynced(replication, this);
  }

  /** Says where the log is written; nowhere before. */
  public void disk(Durability to) {
    disk = to;
  }

  Durability disk() {
    return disk;
  }

  WaitTracker waits() {
    return waits;
  }

  @Override
  public int locally(long offset) {
    return disk.isEnabled() && disk.durableOffset() >= offset ? 1 : 0;
  }

  @Override
  public int onReplicas(long offset) {
    return replication.replicas().fsynced(offset);
  }

  /** Whether this copy keeps an append-only file. */
  public boolean hasFile() {
    return disk.isEnabled();
  }

  /** The offset up to which all is fsynced here; -1 if none is known to be. */
  public long durableOffset() {
    return disk.isEnabled() ? disk.durableOffset() : Durability.NOTHING;
  }

  /** Has a client wait; it is told at once if nothing is left to wait for. */
  public void await(
      WaitRequest waiting, long offset, int local, int replicas, long timeoutMs, long nowMs) {
    if (locally(offset) >= local && onReplicas(offset) >= replicas) {
      waiting.resolved(locally(offset), onReplicas(offset));
      return;
    }
    waits.await(waiting, offset, local, replicas, timeoutMs, nowMs);
    if (local > 0) {
      disk.requestSync(offset);
    }
  }

  /** More of the log is fsynced here, or nothing is known to be any more. */
  public void diskChanged(long nowMs) {
    if (replication.isMaster()) {
      waits.resolve(nowMs);
    } else {
      replication.replicaRole().onDurabilityChanged(nowMs);
    }
  }

  /** The append-only file was switched off. */
  public void switchedOff() {
    waits.failLocal(NO_FILE);
  }
}
