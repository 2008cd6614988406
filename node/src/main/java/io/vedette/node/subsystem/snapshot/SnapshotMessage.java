package io.vedette.node.subsystem.snapshot;

import io.vedette.node.engine.SubsystemMessage;

/** A message to a shard copy's {@link SnapshotSubsystem}. */
sealed interface SnapshotMessage extends SubsystemMessage
    permits SnapshotFileEvent, SnapshotMessage.ContinueScan {
  /** The scan of the keyspace may run its next time slice. */
  enum ContinueScan implements SnapshotMessage {
    INSTANCE
  }
}
