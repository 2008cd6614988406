package io.vedette.node.subsystem.replication;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.protocol.topology.Voters;
import java.util.function.Predicate;

/**
 * Persists everything that a master has written so far, on the master and on enough replicas for a
 * majority. After a crash of all nodes, sentinels promote the most advanced copy, so the new master
 * has these writes. Confined to the shard's thread.
 */
public final class Checkpoint {
  /** The request is repeated for replicas that have restarted and for saves that have failed. */
  private static final long REPEAT_MS = 1_000;

  /** After this time, the wait is reported even if no disk has returned an error. */
  private static final long SLOW_MS = 30_000;

  private final ShardCopyContext copy;
  private final Predicate<Predicate<ReplicaProgress>> isMajority;
  private final ShardPersistence persistence;
  private final boolean savesSnapshots;
  private final long offset;
  private final long startedMs;
  private long requestAtMs;
  private boolean isSnapshotRequired;

  /** Creates a checkpoint at the master's last write. */
  public Checkpoint(ShardCopyContext copy, Replication replication) {
    this(copy, replication, replication.quorum()::isMajority, true);
  }

  /**
   * Creates a checkpoint that the voters being removed need not reach. Excluding or readmitting a
   * copy deletes no files and must be quick, so it waits for no snapshot.
   */
  public static Checkpoint ofNextVoters(
      ShardCopyContext copy, Replication replication, Voters voters) {
    return new Checkpoint(
        copy, replication, replication.quorum()::isNextMajority, !voters.keepsMembers());
  }

  private Checkpoint(
      ShardCopyContext copy,
      Replication replication,
      Predicate<Predicate<ReplicaProgress>> isMajority,
      boolean savesSnapshots) {
    this.copy = copy;
    this.isMajority = isMajority;
    this.savesSnapshots = savesSnapshots;
    this.persistence = replication.persistence();
    this.offset = replication.writtenOffset();
    this.startedMs = copy.clock().monotonicMs();
    this.requestAtMs = startedMs;
  }

  /** Makes copies save a snapshot even if this shard has kept nothing on disk so far. */
  public void requireSnapshot() {
    isSnapshotRequired = true;
  }

  /** An existing snapshot must be replaced too: it may hold outdated keys of the moving slots. */
  private boolean needsSnapshot() {
    return isSnapshotRequired || savesSnapshots && persistence.isInUse();
  }

  /** Sends or repeats the requests. */
  public void tick() {
    long nowMs = copy.clock().monotonicMs();
    if (nowMs >= requestAtMs && !isComplete()) {
      requestAtMs = nowMs + REPEAT_MS;
      if (needsSnapshot()) {
        persistence.requestSnapshot(offset);
      }
      persistence.requestFsync(offset);
    }
  }

  public boolean isComplete() {
    return isCompleteUpTo(offset);
  }

  /**
   * Whether it is complete, and the same copies also have the writes up to a later offset: fsynced
   * if they have an append-only file, otherwise in memory.
   */
  public boolean isCompleteUpTo(long laterOffset) {
    long snapshotOffset = needsSnapshot() ? offset : -1;
    return persistence.isPersisted(laterOffset, snapshotOffset)
        && isMajority.test(
            replica -> ShardPersistence.hasPersisted(replica, laterOffset, snapshotOffset));
  }

  /** Why it does not complete, for the move's progress; empty if there is no problem. */
  public String trouble() {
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
