package io.vedette.node.engine;

/**
 * The interface between replication and the shard copy's append-only file: the durable offset,
 * fsync requests and disk errors. Confined to the shard's thread.
 */
public interface Durability {
  /** The durable offset while nothing is known to be durable. */
  long NOTHING = -1;

  /** Without an append-only file. */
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
        public String writeRefusal() {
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
        public boolean holdsWrites() {
          return false;
        }

        @Override
        public void requestSync(long offset) {
          // Nobody is told that it is durable, either.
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

  /** Whether the copy keeps an append-only file, {@code appendonly}. */
  boolean isEnabled();

  /** Highest replication offset that is durable here; negative while none is known to be. */
  long durableOffset();

  /** Whether an fsync is to be expected that raises {@link #durableOffset}. */
  boolean canSync();

  /**
   * Whether so much waits for the disk, or so long, that nothing more should be written for now.
   */
  boolean holdsWrites();

  /** Why writes of clients are refused, code word first, or null if they are not. */
  String writeRefusal();

  /** Bytes of the stream that wait to be written. */
  long unwrittenBytes();

  /** Requests an fsync, because a caller waits for the log to be durable up to the offset. */
  void requestSync(long offset);

  /** The stream belongs to another history, or epoch, from the log's present end on. */
  void historyChanged();

  /** The log is about to start over with another history. */
  void historyReplaced();
}
