package io.vedette.node.subsystem.aof;

import io.vedette.node.log.ReplicationLog;
import io.vedette.protocol.aof.AofAnnotation;

/**
 * Turns new bytes of the replication log into write, fsync and rotation tasks for the open
 * incremental file, and retries failed writes. Does no I/O; times are monotonic nanoseconds.
 * Confined to the shard's thread.
 */
final class AofWriter {
  private static final long NO_TIMESTAMP = -1;

  private final AofSettings settings;
  private final ReplicationLog log;
  private final AofContext context;
  private final AofErrorState errorState;
  private final FsyncScheduler fsyncScheduler = new FsyncScheduler();
  private final AofCursor cursor;

  /** A write that failed and will be repeated. */
  private AofTask.Write failed;

  /** A history to write with the next block, or null. */
  private AofAnnotation.History newHistory;

  private long seenOffset;
  private long lastTimestamp;
  private boolean holding;
  private boolean late;
  private long delayedFsyncs;
  private long fsyncs;
  private long fsyncNs;

  AofWriter(
      AofSettings settings, ReplicationLog log, AofContext context, AofErrorState errorState) {
    this.settings = settings;
    this.log = log;
    this.context = context;
    this.errorState = errorState;
    this.cursor = new AofCursor(log);
  }

  /** Starts writing from the current end of the log. */
  void open() {
    cursor.open();
    fsyncScheduler.restart(log.offset());
    seenOffset = log.offset();
    failed = null;
    newHistory = null;
    holding = false;
    late = false;
  }

  boolean isOpen() {
    return cursor.isOpen();
  }

  /** Stops writing. Buffers that the disk thread is still reading stay valid. */
  void close() {
    cursor.close();
    failed = null;
    newHistory = null;
    holding = false;
    late = false;
  }

  /** Whether the log has grown since the last call. It must end on a command boundary. */
  boolean pollGrowth() {
    long offset = log.offset();
    if (offset == seenOffset || !cursor.isOpen()) {
      return false;
    }
    seenOffset = offset;
    fsyncScheduler.onAppended(offset, fsyncScheduler.needsTime() ? context.nowNs() : 0);
    cursor.boundary(offset);
    return true;
  }

  void cut(AofRotationPoint cut) {
    cursor.cut(cut);
  }

  /** Annotates the next block with the current replication history. */
  void requestHistoryAnnotation() {
    newHistory = context.history();
  }

  /** Returns a reached rotation point that the caller must handle, or null. */
  AofRotationPoint takeRotationPoint() {
    if (!checkEndOfFile()) {
      return null;
    }
    AofRotationPoint cut = cursor.reachedCut();
    cursor.removeCut();
    return cut;
  }

  /** Called when the next file exists. Its header has the history that was still to be written. */
  void onIncrementCreated() {
    newHistory = null;
  }

  private boolean checkEndOfFile() {
    while (cursor.reachedCut() instanceof AofRotationPoint.NewHistory changed) {
      newHistory = changed.history();
      cursor.removeCut();
    }
    return cursor.reachedCut() != null;
  }

  /** Whether a write has failed, so that it must be repeated before anything else. */
  boolean mustRepeat() {
    return failed != null;
  }

  /**
   * Returns the next disk task, or null.
   *
   * @param timed false while the fsync policy is suspended
   * @param isPromised whether an {@link FsyncPromise} binds. An acknowledgment also promises the
   *     epoch, so a changed history is then fsynced with its write
   */
  AofTask next(boolean timed, boolean isPromised, long nowNs) {
    if (failed != null) {
      if (!errorState.mayRetry(nowNs)) {
        return null;
      }
      if (failed.syncs()) {
        fsyncScheduler.onSyncStarted();
      }
      return failed;
    }
    if (checkEndOfFile()) {
      return null;
    }
    boolean mustSync = isPromised && newHistory != null;
    if (mustSync && fsyncScheduler.isSyncing()) {
      return null;
    }
    FsyncScheduler.Step step = fsyncScheduler.next(settings.policy, timed, nowNs);
    boolean mustWriteNow =
        newHistory != null || cursor.hasCuts() && fsyncScheduler.untakenBytes() > 0;
    if (step == FsyncScheduler.Step.WRITE || mustWriteNow) {
      long end = cursor.blockEnd();
      boolean sync = mustSync || fsyncScheduler.syncsWith(end, settings.policy, timed, nowNs);
      AofTask.Write write =
          new AofTask.Write(
              newHistory,
              timestamp(),
              cursor.take(end),
              end,
              sync ? fsyncKind(isPromised) : AofTask.Fsync.NONE);
      newHistory = null;
      fsyncScheduler.onWriteStarted(end, sync, nowNs);
      return write;
    }
    if (step == FsyncScheduler.Step.SYNC) {
      fsyncScheduler.onSyncStarted();
      return new AofTask.Sync(fsyncScheduler.writtenOffset());
    }
    return null;
  }

  /** Returns the time at which {@link #next} must be called again even without new events. */
  long nextTimeNs(boolean timed) {
    if (failed != null) {
      return errorState.retryAtNs();
    }
    return checkEndOfFile() || newHistory != null && fsyncScheduler.isSyncing()
        ? FsyncScheduler.NEVER
        : fsyncScheduler.nextTimeNs(settings.policy, timed);
  }

  /** An inline fsync blocks later writes, so it is used only if acknowledgments need the fsync. */
  private AofTask.Fsync fsyncKind(boolean isPromised) {
    return isPromised
            || settings.policy == FsyncPolicy.ALWAYS
                && (settings.confirmsOnDisk || !context.isReplica())
        ? AofTask.Fsync.INLINE
        : AofTask.Fsync.SEPARATE;
  }

  private long timestamp() {
    if (!settings.timestamps) {
      return NO_TIMESTAMP;
    }
    long seconds = context.unixSeconds();
    boolean same = seconds == lastTimestamp;
    lastTimestamp = seconds;
    return same ? NO_TIMESTAMP : seconds;
  }

  /** A write failed and left the file as it was. */
  void writeFailed(AofTask.Write write, String reason) {
    failed = write;
    errorState.writeFailed(reason, context.nowNs());
  }

  /** Records a successful write; returns whether it was the retry of a failed one. */
  boolean written(AofTask.Write write) {
    boolean repaired = failed != null;
    failed = null;
    errorState.onWriteSucceeded();
    cursor.written(write.endOffset());
    fsyncScheduler.written(write.endOffset());
    return repaired;
  }

  /** Updates the backpressure state; returns whether an fsync has just become overdue. */
  boolean checkHolding(boolean timed, long nowNs) {
    boolean isLate = cursor.isOpen() && fsyncScheduler.isLate(settings.policy, timed, nowNs);
    boolean nowLate = isLate && !late;
    late = isLate;
    delayedFsyncs += nowLate ? 1 : 0;
    holding = cursor.isOpen() && fsyncScheduler.holdsWrites(settings.policy, timed, nowNs);
    return nowLate;
  }

  /** Whether writers wait for the disk. */
  boolean holdsWrites() {
    return holding;
  }

  /** Returns how often an overdue fsync has delayed writers. */
  long delayedFsyncs() {
    return delayedFsyncs;
  }

  /** Records the time that a task spent in fsyncs; 0 if it did none. */
  void synced(long tookNs) {
    fsyncs += tookNs > 0 ? 1 : 0;
    fsyncNs += tookNs;
  }

  /** Returns the number of tasks that included an fsync. */
  long fsyncs() {
    return fsyncs;
  }

  /** Returns the total time spent in fsyncs. */
  long fsyncMicros() {
    return fsyncNs / 1000;
  }

  FsyncScheduler fsyncScheduler() {
    return fsyncScheduler;
  }
}
