package io.vedette.node.subsystem.aof;

/**
 * Decides when to write and when to fsync the append-only file. It tracks the appended, submitted,
 * written and fsynced offsets, and the age of the oldest pending byte.
 *
 * <p>With {@code always}, it writes and fsyncs as soon as the disk is free, and all pending writes
 * share one fsync (group commit). With {@code everysec}, it writes at once what an acknowledgment
 * waits for, buffers the rest until the next tick or {@link #COALESCE_BYTES}, and fsyncs early
 * enough that a fast disk has every write within a second. Under every policy, an explicit request
 * for an offset triggers an immediate fsync. Does no I/O; times are monotonic nanoseconds.
 */
final class FsyncScheduler {
  /** The number of buffered bytes that triggers a write. */
  static final long COALESCE_BYTES = 64 * 1024;

  /** The age from which buffered bytes are written at the next wake-up or tick. */
  static final long COALESCE_NS = 1_000_000;

  /** The buffering time during an fsync, after which one write can take all the bytes. */
  private static final long COALESCE_DURING_SYNC_NS = 50_000_000;

  /** Age of the oldest unsynced byte at which {@code everysec} syncs. */
  static final long SYNC_AFTER_NS = 800_000_000;

  /** The age of the oldest unsynced byte at which {@code everysec} blocks writers. */
  static final long HOLD_AFTER_NS = 2_000_000_000;

  /** Unwritten bytes at which writers wait for the disk. */
  static final long MAX_UNWRITTEN_BYTES = 64L << 20;

  /** The maximum number of bytes per fsync while more are waiting to be written. */
  static final long MAX_UNSYNCED_BYTES = 8L << 20;

  static final long NEVER = Long.MAX_VALUE;

  /** The next disk operation. */
  enum Step {
    NOTHING,
    WRITE,
    SYNC
  }

  private long appended;
  private long taken;
  private long written;
  private long synced;
  private long wanted;
  private long writeWanted;
  private long expedited;
  private long unwrittenSinceNs = NEVER;
  private long unsyncedSinceNs = NEVER;
  private boolean syncing;
  private long arrivedDuringSyncNs = NEVER;

  /** Resets the state, treating everything up to the offset as written and fsynced. */
  void restart(long offset) {
    appended = offset;
    taken = offset;
    written = offset;
    synced = offset;
    wanted = offset;
    writeWanted = offset;
    expedited = offset;
    unwrittenSinceNs = NEVER;
    unsyncedSinceNs = NEVER;
    syncing = false;
    arrivedDuringSyncNs = NEVER;
  }

  /** Whether {@link #onAppended} needs the time. */
  boolean needsTime() {
    return appended <= taken || unsyncedSinceNs == NEVER || syncing && arrivedDuringSyncNs == NEVER;
  }

  /**
   * The log has grown.
   *
   * @param nowNs ignored unless {@link #needsTime}
   */
  void onAppended(long offset, long nowNs) {
    if (offset <= appended) {
      return;
    }
    // A block can be taken before its last bytes are reported here.
    if (appended <= taken) {
      unwrittenSinceNs = nowNs;
    }
    if (unsyncedSinceNs == NEVER) {
      unsyncedSinceNs = nowNs;
    }
    if (syncing && arrivedDuringSyncNs == NEVER) {
      arrivedDuringSyncNs = nowNs;
    }
    appended = offset;
  }

  /** Returns whether the request is new, and needs another fsync. */
  boolean requestSync(long offset) {
    boolean isNew = offset > Math.max(wanted, synced);
    wanted = Math.max(wanted, offset);
    return isNew;
  }

  /** Returns whether the request is new, and needs another write. */
  boolean requestWrite(long offset) {
    boolean isNew = offset > Math.max(writeWanted, taken);
    writeWanted = Math.max(writeWanted, offset);
    return isNew;
  }

  /** Whether a requested write has not been submitted yet. */
  boolean isWriteWanted() {
    return writeWanted > taken;
  }

  boolean isSyncing() {
    return syncing;
  }

  void expedite(long offset) {
    expedited = offset;
  }

  /** Whether there are bytes to submit before the offset, and none was expedited or requested. */
  boolean mayDelay(long offset) {
    return offset > taken && Math.max(expedited, wanted) <= taken;
  }

  /**
   * Returns the next operation while no write is in flight.
   *
   * @param timed false while the fsync policy is suspended during a save
   */
  Step next(FsyncPolicy policy, boolean timed, long nowNs) {
    boolean sync = syncIsDue(policy, timed, nowNs);
    if (appended > taken) {
      boolean write =
          sync
              || isWriteWanted()
              || policy == FsyncPolicy.ALWAYS && !syncing
              || appended - taken >= COALESCE_BYTES
              || nowNs - unwrittenSinceNs >= coalesceNs();
      return write ? Step.WRITE : Step.NOTHING;
    }
    return sync && written > synced ? Step.SYNC : Step.NOTHING;
  }

  private long coalesceNs() {
    return syncing ? COALESCE_DURING_SYNC_NS : COALESCE_NS;
  }

  private boolean syncIsDue(FsyncPolicy policy, boolean timed, long nowNs) {
    if (syncing) {
      return false;
    }
    if (wanted > synced) {
      return true;
    }
    return timed
        && appended > synced
        && switch (policy) {
          case ALWAYS -> true;
          case EVERYSEC -> nowNs - unsyncedSinceNs >= SYNC_AFTER_NS;
          case NO -> false;
        };
  }

  /** Whether the block that ends at the offset should be synced with its write. */
  boolean syncsWith(long blockEnd, FsyncPolicy policy, boolean timed, long nowNs) {
    if (!syncIsDue(policy, timed, nowNs)) {
      return false;
    }
    long goal = wanted > synced ? wanted : appended;
    return blockEnd >= goal || blockEnd - synced >= MAX_UNSYNCED_BYTES;
  }

  /** Returns when {@link #next} must be called again without new events, or {@link #NEVER}. */
  long nextTimeNs(FsyncPolicy policy, boolean timed) {
    long at = appended > taken ? unwrittenSinceNs + coalesceNs() : NEVER;
    if (!syncing && timed && policy == FsyncPolicy.EVERYSEC && appended > synced) {
      at = Math.min(at, unsyncedSinceNs + SYNC_AFTER_NS);
    }
    return at;
  }

  void onWriteStarted(long blockEnd, boolean sync, long nowNs) {
    taken = blockEnd;
    unwrittenSinceNs = appended > taken ? nowNs : NEVER;
    if (sync) {
      onSyncStarted();
    }
  }

  /** Records the start of an fsync without a write. */
  void onSyncStarted() {
    syncing = true;
    // Bytes not yet submitted miss this fsync. Use the age of the oldest unsynced byte for them,
    // since they cannot be older.
    arrivedDuringSyncNs = appended > taken ? unsyncedSinceNs : NEVER;
  }

  void written(long offset) {
    written = offset;
  }

  void synced(long offset) {
    synced = offset;
    syncing = false;
    unsyncedSinceNs = appended > synced ? arrivedDuringSyncNs : NEVER;
    arrivedDuringSyncNs = NEVER;
  }

  void syncFailed() {
    syncing = false;
    arrivedDuringSyncNs = NEVER;
  }

  /** Whether writers should wait for the disk. */
  boolean holdsWrites(FsyncPolicy policy, boolean timed, long nowNs) {
    return isBufferFull() || isLate(policy, timed, nowNs);
  }

  boolean isBufferFull() {
    return appended - written > MAX_UNWRITTEN_BYTES;
  }

  /** Whether an {@code everysec} fsync is overdue. */
  boolean isLate(FsyncPolicy policy, boolean timed, long nowNs) {
    return timed
        && policy == FsyncPolicy.EVERYSEC
        && unsyncedSinceNs != NEVER
        && nowNs - unsyncedSinceNs > HOLD_AFTER_NS;
  }

  /** Returns the number of bytes not yet submitted to the disk thread. */
  long untakenBytes() {
    return appended - taken;
  }

  /** Bytes that are not in the file yet. */
  long unwrittenBytes() {
    return appended - written;
  }

  long writtenOffset() {
    return written;
  }
}
