package io.vedette.node.subsystem.aof;

import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.aof.AofAnnotation;
import io.vedette.protocol.aof.AofManifest;
import java.util.List;

/**
 * An I/O operation, which produces one {@link AofTaskResult}. A {@link Write} without an fsync can
 * run beside a {@link Sync} or an {@link Install}, and a {@link Check} beside any write; any other
 * task runs alone. Immutable except for the arrays, which must not be modified until the result
 * arrives.
 */
public sealed interface AofTask {
  /** A range of the log's bytes, in a large value or else in an array. */
  record Piece(PagedBytes pages, byte[] bytes, int from, int length) {}

  /** What follows a write. */
  enum Fsync {
    NONE,
    /** An fsync that is part of the write's result. */
    INLINE,
    /** A {@link Sync} with its own result, which the same thread runs unless the write fails. */
    SEPARATE
  }

  /**
   * Appends one block to the open incremental file. A failure leaves the file unchanged.
   *
   * @param history a changed history to write before the block, or null
   * @param unixSeconds a timestamp to write before the block, or -1
   * @param endOffset the replication offset after the block
   */
  record Write(
      AofAnnotation.History history,
      long unixSeconds,
      List<Piece> stream,
      long endOffset,
      Fsync fsync)
      implements AofTask {
    @Override
    public boolean syncs() {
      return fsync != Fsync.NONE;
    }

    /** Returns the size of the block without its annotations. */
    long bytes() {
      long bytes = 0;
      for (int i = 0; i < stream.size(); i++) {
        bytes += stream.get(i).length();
      }
      return bytes;
    }
  }

  /** Whether the task can wait for an fsync. */
  default boolean syncs() {
    return true;
  }

  /** Fsyncs the data written up to the offset. */
  record Sync(long offset) implements AofTask {}

  /**
   * Starts the next incremental file. On failure, the previous one stays open.
   *
   * @param manifest lists the new file last
   * @param head the history at the start of the file. If its database is not 0, the file selects
   *     it, because the stream will not
   * @param listed whether to install the manifest; otherwise the file starts a new chain, and the
   *     previous one is closed as it is
   */
  record Increment(AofManifest manifest, AofAnnotation.History head, boolean listed)
      implements AofTask {}

  /**
   * Reopens the last incremental file of the manifest loaded at startup.
   *
   * @param validBytes the length to which it is truncated
   * @param offset the replication offset at that point
   */
  record Reopen(AofManifest manifest, long validBytes, long offset) implements AofTask {}

  /**
   * Fsyncs the open incremental file and installs a manifest. Then it moves foreign files away, and
   * deletes obsolete ones in the background.
   *
   * @param offset the replication offset written so far
   */
  record Install(AofManifest manifest, long offset) implements AofTask {}

  /**
   * Fsyncs and closes the open incremental file.
   *
   * @param offset the replication offset written so far
   */
  record Close(long offset) implements AofTask {}

  /**
   * Closes any open file without writing to it, creates the directory for a new chain, and deletes
   * this process's obsolete files in the background.
   */
  record Prepare() implements AofTask {}

  /**
   * Checks that a restart would find the files. It bypasses {@link AofTaskScheduler}, and never
   * delays a write.
   *
   * @param isAwaited whether a success has a result too; otherwise it does not wake an idle copy
   */
  record Check(boolean isAwaited) implements AofTask {}

  /** Fsyncs the open incremental file, and then creates the record of an {@link FsyncPromise}. */
  record RecordPromise() implements AofTask {}

  /** Deletes that record durably, if it exists. */
  record RemovePromise() implements AofTask {}

  /** Tries to reserve disk space again after the disk was full. */
  record Reserve() implements AofTask {
    @Override
    public boolean syncs() {
      return false;
    }
  }
}
