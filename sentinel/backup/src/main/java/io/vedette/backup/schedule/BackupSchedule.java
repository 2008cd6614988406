package io.vedette.backup.schedule;

import io.vedette.backup.BackupException;
import io.vedette.backup.BackupInventory;
import io.vedette.backup.archive.ArchivePruner;
import io.vedette.backup.cut.Cut;
import io.vedette.backup.cut.ShardPosition;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.backup.storage.StorageFullException;
import io.vedette.protocol.rdb.CutFields;
import java.io.IOException;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Takes a backup when it is due, applies the retention, and makes room in a full destination. It
 * has no thread and no clock of its own, so a simulation can drive it. Not thread-safe.
 */
final class BackupSchedule {
  /** The work that involves the database. */
  interface Actions {
    Set<String> sentinelIds();

    void backUp(BackupStorage backup) throws IOException, BackupException;

    /** Takes a cut, which fails unless every shard has a master. */
    Cut takeCut() throws IOException;

    /** Starts the archiver if archiving is on and it is not running. */
    void startArchiver();

    void stopArchiver();

    /** Returns whether the archiver has found the destination full since the last call. */
    boolean takeArchiveFull();
  }

  /** The interval at which the destination is checked between backups. */
  private static final long CHECK_MS = 60_000;

  /**
   * Limits the deletions that make room during a grace period, because deleting frees nothing in a
   * versioned bucket, or on a disk that another program fills.
   */
  static final int MAX_EARLY_DELETIONS = 2;

  private final Actions actions;
  private final BackupStorage storage;
  private final BackupDestination destination;
  private final BackupInventory inventory;
  private final BackupRetention retention;
  private final LongSupplier clockMs;
  private final Consumer<String> log;
  private final Consumer<String> warn;
  private volatile long lastGoodMs;
  private long lastIntactMs;

  /** How many backups were deleted to make room since the last successful one. */
  private int earlyDeletions;

  /** Whether the archive was deleted to free space, so a backup must precede further archiving. */
  private boolean needsBackup;

  BackupSchedule(
      Actions actions,
      BackupStorage storage,
      LongSupplier clockMs,
      LongSupplier monotonicMs,
      Consumer<String> log,
      Consumer<String> warn) {
    this.actions = actions;
    this.storage = storage;
    this.destination = new BackupDestination(storage);
    this.inventory = new BackupInventory(storage);
    this.retention =
        new BackupRetention(storage, destination, inventory, clockMs, monotonicMs, log, warn);
    this.clockMs = clockMs;
    this.log = log;
    this.warn = warn;
  }

  /** Returns the start of the newest good backup; 0 if none is known. Thread-safe. */
  long lastGoodMs() {
    return lastGoodMs;
  }

  /** Thread-safe. */
  String retentionNotice() {
    return retention.notice();
  }

  /**
   * Returns why the newest backup is not good although the last pass succeeded; empty if it is
   * good.
   */
  String problem() {
    return lastIntactMs == lastGoodMs
        ? ""
        : "the newest backup "
            + BackupInventory.PARTIAL_PROBLEM
            + "; finish the restore, or delete the key "
            + CutFields.RESTORE_MARKER;
  }

  /** Does what is due, and returns the time until the next pass. */
  long runPass(BackupSettings settings) throws IOException, BackupException {
    try {
      claim();
      if (actions.takeArchiveFull()) {
        freeUpSpace(settings);
      }
      return backUpAndPrune(settings);
    } catch (IOException e) {
      if (StorageFullException.isCauseOf(e) && freeUpSpace(settings)) {
        return RetentionPlan.retryDelayMs(1);
      }
      throw e;
    }
  }

  private long backUpAndPrune(BackupSettings settings) throws IOException, BackupException {
    findLastBackups();
    // Start the archiver only if a backup exists. A master writes one snapshot at a time, and a new
    // archive would request one as its base.
    if (lastIntactMs != 0 && !needsBackup) {
      actions.startArchiver();
    }
    if (needsBackup || isDue(settings)) {
      // Deleting first makes room for the backup.
      try {
        retention.prune(settings, clockMs.getAsLong());
      } catch (IOException _) {
        // A failure to delete must not prevent backups. The next call reports it.
      }
      backUp();
      needsBackup = false;
      earlyDeletions = 0;
      claim();
      actions.startArchiver();
      findLastBackups();
    }
    retention.prune(settings, clockMs.getAsLong());
    return Math.clamp(
        lastIntactMs + settings.interval().toMillis() - clockMs.getAsLong(), 0, CHECK_MS);
  }

  /** A partial backup postpones the next one only while the restore remains unfinished. */
  private boolean isDue(BackupSettings settings) throws IOException {
    long dueBeforeMs = clockMs.getAsLong() - settings.interval().toMillis();
    return lastIntactMs <= Math.max(dueBeforeMs, 0)
        || lastGoodMs < lastIntactMs
            && actions.takeCut().shards().stream().noneMatch(ShardPosition::isRestoring);
  }

  private void findLastBackups() throws IOException {
    RetentionPlan plan = RetentionPlan.of(inventory.list(), _ -> true, 0, clockMs.getAsLong());
    lastGoodMs = plan.lastGoodMs();
    lastIntactMs = plan.lastIntactMs();
  }

  private void claim() throws IOException, BackupException {
    try {
      destination.claim(actions.sentinelIds());
    } catch (BackupException e) {
      actions.stopArchiver();
      throw e;
    }
  }

  private void backUp() throws IOException, BackupException {
    long startMs = clockMs.getAsLong();
    BackupStorage backup = destination.backup(startMs);
    try {
      destination.probe(startMs);
      actions.backUp(backup);
    } catch (IOException | BackupException | RuntimeException | Error e) {
      try {
        destination.delete(startMs);
      } catch (IOException _) {
        // A later pass deletes it as an incomplete backup.
      }
      throw e;
    }
    if (!inventory.inspect(BackupInventory.pathOf(startMs), startMs).isIntact()) {
      destination.delete(startMs);
      throw new BackupException("files of " + backup + " were deleted while it was being written");
    }
    log.accept("Backed up to " + backup + " in " + (clockMs.getAsLong() - startMs) + " ms");
  }

  /** Frees space by deleting as little expired data as possible; returns whether it deleted any. */
  private boolean freeUpSpace(BackupSettings settings) throws IOException {
    if (!destination.isOwnedBy(actions.sentinelIds())) {
      return false;
    }
    long nowMs = clockMs.getAsLong();
    boolean hasFreed = !settings.isArchiving() && deleteArchive() || deleteOldest(settings, nowMs);
    // The archiver's failures up to now are no reason to delete more.
    actions.takeArchiveFull();
    return hasFreed;
  }

  /**
   * Deletes the oldest expired backup with the part of the archive that depends on it. The last
   * good backup stays, so the final step deletes only the archive.
   */
  private boolean deleteOldest(BackupSettings settings, long nowMs) throws IOException {
    if (earlyDeletions >= MAX_EARLY_DELETIONS && retention.checkShortening(settings, nowMs)) {
      return false;
    }
    // Counted first, because a write can fail after the backup is already gone.
    earlyDeletions++;
    if (retention.deleteOldest(settings, nowMs)) {
      return true;
    }
    earlyDeletions--;
    return settings.isArchiving()
        && retention.checkArchiveExpired(settings, nowMs)
        && deleteArchive();
  }

  private boolean deleteArchive() throws IOException {
    // Without a good backup, the archive holds the only snapshots.
    if (!retention.verifyNewest(_ -> true, clockMs.getAsLong())) {
      return false;
    }
    // While a shard is down, the archive may hold the only copy of its latest writes.
    actions.takeCut();
    actions.stopArchiver();
    boolean hasDeleted = ArchivePruner.deleteAll(storage);
    if (hasDeleted) {
      needsBackup = true;
      warn.accept("Deleted the archive, because " + storage + " is full");
    }
    return hasDeleted;
  }
}
