package io.vedette.node.subsystem.replication;

import io.vedette.node.engine.reply.Durability;

/**
 * Implements WAITAOF on a master: checks the fsynced offsets of this copy and its replicas, and
 * requests an immediate fsync when a client waits. Times are monotonic milliseconds. Confined to
 * the shard's thread.
 */
public final class WaitAofTracker implements AckWaiters.Holders {
  /** The error for a wait on a local fsync while the AOF is disabled. */
  public static final String NO_FILE =
      "ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled.";

  private final Replication replication;
  private final WaitTracker waits;
  private Durability disk = Durability.NONE;

  WaitAofTracker(Replication replication) {
    this.replication = replication;
    this.waits = WaitTracker.untilFsynced(replication, this);
  }

  /** Connects the append-only file. */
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

  /** Returns the offset up to which this copy has fsynced; -1 if that is unknown. */
  public long durableOffset() {
    return disk.isEnabled() ? disk.durableOffset() : Durability.NOTHING;
  }

  /** Makes a client wait, or answers it at once if enough copies have fsynced its offset. */
  void await(ReplicationMessage.AwaitFsync wait, long nowMs) {
    long offset = wait.offset();
    if (locally(offset) >= wait.local()
        && onReplicas(offset) >= wait.replicas()
        && wait.replyTo().isHeld(offset)) {
      wait.replyTo().resolved(locally(offset), onReplicas(offset));
      return;
    }
    waits.await(wait.replyTo(), offset, wait.local(), wait.replicas(), wait.timeoutMs(), nowMs);
    if (wait.local() > 0) {
      disk.requestSync(offset);
    }
  }

  /** Fails the waits for a local fsync, because the AOF was disabled. */
  public void switchedOff() {
    waits.failLocal(NO_FILE);
  }
}
