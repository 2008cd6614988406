package io.vedette.node.subsystem.replication.common;

import io.vedette.node.engine.runtime.SubsystemMessage;
import io.vedette.node.subsystem.aof.backlog.BacklogEvent;
import java.util.Optional;

/**
 * The replication messages that a shard copy receives; {@code Replication.on} handles them. The
 * messages that it sends are {@link ReplicaLinkMessage} and {@code MasterLink.Message}.
 *
 * <pre>
 * client     master                ReplicaLink       MasterLink            replica
 * SET  ----> appends to the log
 * WAIT ----> AwaitOffset
 *            LogAppended --------> SET, GETACK ----> FromMaster ---------> applies the stream
 *            ReplicaAck &lt;--------- parses &lt;--------- REPLCONF ACK &lt;------- Acknowledge
 * :1   &lt;---- WaitResult (also after WaitTimedOut)
 * </pre>
 *
 * <p>Offsets count the bytes of the replication stream.
 */
public sealed interface ReplicationMessage extends SubsystemMessage {
  // ---- from a ReplicaLink

  /**
   * A replica has applied the stream up to an offset. The session identifies one link, and the
   * shard forgets all its links when its role, epoch or replication ID changes. An acknowledgment
   * that is still in the mailbox then matches no link and confirms nothing.
   *
   * @param fsyncedOffset the offset that is durable in the replica's append-only file, or -1
   * @param persistence how the replica persists its data, if that has changed
   */
  record ReplicaAck(
      long sessionId, long offset, long fsyncedOffset, Optional<PersistenceReport> persistence)
      implements ReplicationMessage {
    /** An acknowledgment without a persistence report. */
    public ReplicaAck(long sessionId, long offset, long fsyncedOffset) {
      this(sessionId, offset, fsyncedOffset, Optional.empty());
    }
  }

  /**
   * A link has written this many bytes of {@link ReplicaLinkMessage.Payload} and can take more. The
   * shard produces a snapshot no faster than these messages arrive (backpressure).
   */
  record PayloadSent(long sessionId, long bytes) implements ReplicationMessage {}

  /** A link has closed its connection because of invalid input or a failure. */
  record ReplicaLinkDown(long sessionId, String reason) implements ReplicationMessage {}

  // ---- from other actors

  /** The append-only file was read for a replica that has fallen behind the in-memory backlog. */
  record BacklogRead(BacklogEvent event) implements ReplicationMessage {}

  /** The link to this replica's master is up or down, or delivers a snapshot or commands. */
  record FromMaster(LinkEvent event) implements ReplicationMessage {
    @Override
    public boolean accessesData() {
      return true;
    }

    @Override
    public long streamBytes() {
      return event.streamBytes();
    }
  }

  /** An event of the file that holds the stream for a replica in a full resync. */
  record Spill(long sessionId, SpillEvent event) implements ReplicationMessage {}

  // ---- from timers

  /** The earliest deadline of the waiting clients has passed. They get the counts reached. */
  enum WaitTimedOut implements ReplicationMessage {
    INSTANCE
  }

  /** Work is due before the next periodic tick: a slice of a snapshot, or a reconnect. */
  enum WorkDue implements ReplicationMessage {
    INSTANCE
  }
}
