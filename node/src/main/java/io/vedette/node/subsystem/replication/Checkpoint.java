package io.vedette.node.subsystem.replication;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.wait.OffsetCondition;
import io.vedette.node.engine.wait.Waits;
import io.vedette.node.subsystem.replication.master.ShardPersistence;
import io.vedette.protocol.topology.Voters;

/**
 * Persists everything that a master has written so far, on the master and on enough replicas for a
 * majority. After a crash of all nodes, sentinels promote the most advanced copy, so the new master
 * has these writes. Confined to the shard's thread.
 */
public final class Checkpoint {
  /** The interval at which the request is repeated, for restarted replicas and failed saves. */
  private static final long REPEAT_MS = 1_000;

  /** After this time, the wait is reported even if no disk has returned an error. */
  private static final long SLOW_MS = 30_000;

  private final ShardCopyContext copy;

  private final Waits waits;
  private final ShardPersistence persistence;
  private final boolean countsNextVoters;
  private final boolean savesSnapshots;
  private final boolean needsOwnDisk;
  private final long offset;
  private final long startedMs;
  private long requestAtMs;
  private boolean isSnapshotRequired;

  /** Creates a checkpoint at the master's last write. */
  public Checkpoint(ShardCopyContext copy, Replication replication) {
    this(copy, replication, false, true, true);
  }

  /**
   * Creates a checkpoint for a change of voters, which needs a majority of the new voters only.
   * Excluding or readmitting a copy deletes no files and must be quick, so it waits for no
   * snapshot. Readmitting does not wait for the master's disk either, so that a master with a
   * failed disk can readmit the copy that will replace it.
   */
  public static Checkpoint ofNextVoters(
      ShardCopyContext copy, Replication replication, Voters voters) {
    // A relay cannot ask for snapshots, and needs none, because the archive has its data.
    boolean savesSnapshots = !voters.keepsMembers() && !replication.isRelay();
    return new Checkpoint(copy, replication, true, savesSnapshots, !voters.isReadmitting());
  }

  private Checkpoint(
      ShardCopyContext copy,
      Replication replication,
      boolean countsNextVoters,
      boolean savesSnapshots,
      boolean needsOwnDisk) {
    this.copy = copy;
    this.waits = replication.waits();
    this.countsNextVoters = countsNextVoters;
    this.savesSnapshots = savesSnapshots;
    this.needsOwnDisk = needsOwnDisk;
    this.persistence = replication.persistence();
    this.offset = replication.writtenOffset();
    this.startedMs = copy.clock().monotonicMs();
    this.requestAtMs = startedMs;
  }

  /** Makes copies save a snapshot even if this shard has kept nothing on disk so far. */
  public void requireSnapshot() {
    isSnapshotRequired = true;
  }

  /**
   * Whether the copies must save a snapshot. An existing snapshot must be replaced, because it may
   * hold outdated keys of the migrating slots.
   */
  private boolean needsSnapshot() {
    return isSnapshotRequired || savesSnapshots && persistence.isInUse();
  }

  /** Sends or repeats the requests. */
  public void tick() {
    long nowMs = copy.clock().monotonicMs();
    if (nowMs >= requestAtMs && !isComplete()) {
      requestAtMs = nowMs + REPEAT_MS;
      waits.request(condition(), offset);
    }
  }

  public boolean isComplete() {
    return isCompleteUpTo(offset);
  }

  /**
   * Whether the checkpoint is complete, and the same copies also have the writes up to a later
   * offset: fsynced if they have an append-only file, otherwise in memory.
   */
  public boolean isCompleteUpTo(long laterOffset) {
    return waits.isMet(condition(), laterOffset);
  }

  private OffsetCondition condition() {
    return new OffsetCondition.Persisted(
        needsSnapshot() ? offset : -1, countsNextVoters, needsOwnDisk);
  }

  /** Returns why the checkpoint is delayed, for the migration's status; empty if it is not. */
  public String problemReason() {
    if (isComplete()) {
      return "";
    }
    long waitedMs = copy.clock().monotonicMs() - startedMs;
    return persistence
        .failure()
        .orElse(
            waitedMs < SLOW_MS
                ? ""
                : "waiting " + waitedMs / 1000 + " s for a majority of copies to write to disk");
  }
}
