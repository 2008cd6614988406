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

  /** Writes what comes after the log's present end. */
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

  /** Writes no more; what the disk still reads stays as it is. */
  void close() {
    cursor.close();
    failed = null;
    newHistory = null;
    holding = false;
    late = false;
  }

  /** Whether the log has grown since the last call; it ends between two commands now. */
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

  /** The next block says the present history. */
  void requestHistoryAnnotation() {
    newHistory = context.history();
  }

  /** The cut that has been reached and is for others to act on, or null. */
  AofRotationPoint takeRotationPoint() {
    for (AofRotationPoint cut = cursor.takeCut(); cut != null; cut = cursor.takeCut()) {
      if (cut instanceof AofRotationPoint.NewHistory changed) {
        newHistory = changed.history();
      } else {
        // The head of a file says its history, and a file that ends needs no other.
        newHistory = null;
        return cut;
      }
    }
    return null;
  }

  /** Whether a write has failed, so that it must be repeated before anything else. */
  boolean mustRepeat() {
    return failed != null;
  }

  /**
   * The next thing to do for the file, or null.
   *
   * @param timed whether the policy's own fsyncs are due
   */
  AofTask next(boolean timed, long nowNs) {
    if (failed != null) {
      return errorState.mayRetry(nowNs) ? failed : null;
    }
    FsyncScheduler.Step step = fsyncScheduler.next(settings.policy, timed, nowNs);
    boolean urged = newHistory != null || cursor.hasCuts() && fsyncScheduler.untakenBytes() > 0;
    if (step == FsyncScheduler.Step.WRITE || urged) {
      long end = cursor.blockEnd();
      boolean sync = fsyncScheduler.syncsWith(end, settings.policy, timed, nowNs);
      AofTask.Write write = new AofTask.Write(newHistory, timestamp(), cursor.take(end), end, sync);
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

  /** When {@link #next} may say something else though nothing happens. */
  long nextTimeNs(boolean timed) {
    return failed != null
        ? errorState.retryAtNs()
        : fsyncScheduler.nextTimeNs(settings.policy, timed);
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

  /** A write succeeded; says whether it is the first since one failed. */
  boolean written(AofTask.Write write) {
    boolean repaired = failed != null;
    failed = null;
    errorState.onWriteSucceeded();
    cursor.written(write.endOffset());
    fsyncScheduler.written(write.endOffset());
    return repaired;
  }

  /** Looks whether writers must wait for the disk; says whether an fsync has just become late. */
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

  /** Times that an fsync took so long that writers had to wait. */
  long delayedFsyncs() {
    return delayedFsyncs;
  }

  /** A task of the disk had fsyncs that took so long together; 0: none. */
  void synced(long tookNs) {
    fsyncs += tookNs > 0 ? 1 : 0;
    fsyncNs += tookNs;
  }

  /** Tasks with an fsync. */
  long fsyncs() {
    return fsyncs;
  }

  /** What they took in all. */
  long fsyncMicros() {
    return fsyncNs / 1000;
  }

  FsyncScheduler fsyncScheduler() {
    return fsyncScheduler;
  }
}
