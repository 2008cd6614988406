package io.vedette.node.subsystem.snapshot;

import io.vedette.protocol.rdb.RdbDraft;

/**
 * The non-blocking interface for writing a snapshot file. Results arrive as {@link
 * SnapshotFileEvent}s.
 */
public interface SnapshotFile {
  /** The next piece; it comes back in {@link SnapshotFileEvent.Written}. */
  void write(RdbDraft draft);

  /** That was all: makes the file durable and puts it in its place. */
  void end();

  /**
   * Gives up and removes what was written; no event follows. The last call, also after a failure.
   */
  void abort();
}
