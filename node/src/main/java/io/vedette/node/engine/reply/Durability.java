package io.vedette.node.engine.reply;

import io.vedette.protocol.resp.Refusal;

/**
 * The interface between replication and the shard copy's append-only file: the durable offset,
 * fsync requests and disk errors. Confined to the shard's thread.
 */
public interface Durability {
  /** The durable offset while nothing is known to be durable. */
  long NOTHING = -1;

  /** The implementation for a copy without an append-only file. */
  Durability NONE =
      new Durability() {
        @Override
        public boolean isEnabled() {
          return false;
        }

        @Override
        public long durableOffset() {
          return NOTHING;
        }

        @Override
        public Refusal writeRefusal() {
          return null;
        }

        @Override
        public long unwrittenBytes() {
          return 0;
        }

        @Override
        public boolean canSync() {
          return false;
        }

        @Override
        public boolean pausesReplication() {
          return false;
        }

        @Override
        public void requestSync(long offset) {
          // There is nothing to fsync, and no offset is ever reported as durable.
        }

        @Override
        public void historyChanged() {
          // Nothing is written.
        }

        @Override
        public void historyReplaced() {
          // Nothing is written.
        }
      };

  /** Whether the copy keeps an append-only file ({@code appendonly}). */
  boolean isEnabled();

  /**
   * Returns the highest replication offset that is durable on this copy; negative if none is known.
   */
  long durableOffset();

  /** Whether a future fsync can be expected to advance {@link #durableOffset}. */
  boolean canSync();

  /**
   * Whether a replica must stop reading, because a write has failed or too many bytes wait for the
   * disk.
   */
  boolean pausesReplication();

  /**
   * Returns the offset up to which this copy may acknowledge: what the kernel has, and a crash of
   * the process therefore keeps. Without a complete append-only file, it is not below the end of
   * the log. While the copy {@link #acknowledgesOnlyFsynced}, it is never above the durable offset.
   */
  default long storedOffset() {
    return Long.MAX_VALUE;
  }

  /** Whether this copy of a cluster acknowledges nothing that a power failure could lose. */
  default boolean acknowledgesOnlyFsynced() {
    return false;
  }

  /** Whether the disk records that for all earlier acknowledgments too. */
  default boolean hasFsyncPromise() {
    return false;
  }

  /** Whether the append-only file is not complete yet, and clients may write all the same. */
  default boolean isCreatingUnderWrites() {
    return false;
  }

  /** Requests a write without delay, because a caller waits for {@link #storedOffset}. */
  default void requestWrite(long offset) {}

  /** Exempts the writes so far from the delay of a group commit. */
  default void expedite() {}

  /** Whether the log ends with writes that wait for the next block of a group commit. */
  default boolean delaysGroup() {
    return false;
  }

  /** Starts to check the files. If a restart would not find them, nothing is durable any more. */
  default void requestCheck() {}

  /** Whether a {@link #requestCheck} has not ended yet. */
  default boolean awaitsCheck() {
    return false;
  }

  /** Returns a timeout for a wait that spans disk operations, extended while the disk is slow. */
  default long extendTimeoutMs(long timeoutMs) {
    return timeoutMs;
  }

  /** Returns why clients' writes are refused, or null. */
  Refusal writeRefusal();

  /**
   * Returns why the disk does not work, or null. A full disk works until its reserved space is used
   * up.
   */
  default Refusal failure() {
    return writeRefusal();
  }

  /**
   * Returns the offset that this copy cannot store or fsync beyond until its {@link #failure} ends.
   */
  default long reachableOffset(boolean needsFsync) {
    return Long.MAX_VALUE;
  }

  /** Returns the number of stream bytes that have not been written yet. */
  long unwrittenBytes();

  /** Requests an fsync, because a caller waits for the log to be durable up to the offset. */
  void requestSync(long offset);

  /** Called when the stream continues in another history or epoch from the log's current end. */
  void historyChanged();

  /** Called just before the log restarts with another history. */
  void historyReplaced();
}
