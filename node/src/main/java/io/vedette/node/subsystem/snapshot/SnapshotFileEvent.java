package io.vedette.node.subsystem.snapshot;

import io.vedette.node.engine.runtime.SubsystemMessage;
import io.vedette.protocol.rdb.RdbDraft;

/** The result of an operation on a {@link SnapshotFile}. */
public sealed interface SnapshotFileEvent extends SubsystemMessage {
  /** Which snapshot of {@link FileSnapshots} it concerns. */
  long number();

  /** A buffer has been written to the file and can be reused. */
  record Written(long number, RdbDraft draft) implements SnapshotFileEvent {}

  /** The file is durable under its final name. */
  record Completed(long number, long bytes) implements SnapshotFileEvent {}

  /** The unfinished file was deleted. Any previous file is unchanged. */
  record Failed(long number, String reason) implements SnapshotFileEvent {}
}
