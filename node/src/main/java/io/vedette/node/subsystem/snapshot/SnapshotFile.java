package io.vedette.node.subsystem.snapshot;

import io.vedette.protocol.rdb.RdbDraft;

/**
 * The non-blocking interface for writing a snapshot file. Results arrive as {@link
 * SnapshotFileEvent}s.
 */
public interface SnapshotFile {
  /** Appends a buffer, which is returned in {@link SnapshotFileEvent.Written}. */
  void write(RdbDraft draft);

  /** Finishes the file: fsyncs it and renames it to its final name. */
  void end();

  /** Deletes the unfinished file; no event follows. Must also be called after a failure. */
  void abort();
}
