package io.vedette.node.subsystem.replication;

import io.vedette.node.engine.runtime.SubsystemMessage;
import io.vedette.node.subsystem.aof.backlog.BacklogEvent;
import io.vedette.protocol.topology.Endpoint;
import java.util.Optional;

/**
 * The replication messages that a shard copy receives; {@link Replication#on} handles them. The
 * messages that it sends are {@link ReplicaLinkMessage} and {@link MasterLink.Message}.
 *
 * <pre>
 * client     master                ReplicaLink       MasterLink            replica
 * SET  ----> appends to the log
 * WAIT ----> AwaitReplicas
 *            LogAppended --------> SET, GETACK ----> FromMaster ---------> applies the stream
 *            ReplicaAck &lt;--------- parses &lt;--------- REPLCONF ACK &lt;------- Acknowledge
 * :1   &lt;---- (or WaitTimedOut)
 * </pre>
 *
 * <p>Messages from other actors and from timers pass through the mailbox. Messages that arise in
 * the shard's own turn are passed to the same handler synchronously; each of them says why. Offsets
 * count the bytes of the replication stream.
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

  // ---- from timers

  /** The earliest deadline of the waiting clients has passed. They get the counts reached. */
  enum WaitTimedOut implements ReplicationMessage {
    INSTANCE
  }

  /** Work is due before the next periodic tick: a slice of a snapshot, or a reconnect. */
  enum WorkDue implements ReplicationMessage {
    INSTANCE
  }

  // ---- from the shard itself, handled synchronously

  /**
   * WAIT, or a write that needs confirmation, waits until enough replicas have applied an offset.
   * Synchronous, so that the request for acknowledgments leaves together with the batch's writes,
   * and so that no role change can come between the command and its wait.
   *
   * @param timeoutMs 0 for no limit
   */
  record AwaitReplicas(WaitRequest replyTo, long offset, int replicas, long timeoutMs)
      implements ReplicationMessage {}

  /**
   * WAITAOF, or a write that needs confirmation, waits until enough shard copies have fsynced an
   * offset. Synchronous for the same reasons as {@link AwaitReplicas}.
   *
   * @param local 1 if this copy's own fsync is required, otherwise 0
   * @param timeoutMs 0 for no limit
   */
  record AwaitFsync(WaitRequest replyTo, long offset, int local, int replicas, long timeoutMs)
      implements ReplicationMessage {}

  /**
   * This copy's append-only file is durable up to an offset, or -1 if that is no longer known. A
   * master answers its waiting clients, and a replica acknowledges. Synchronous, because the result
   * of the fsync has already passed through the mailbox, and the offset is valid only in the
   * current history.
   */
  record Fsynced(long offset) implements ReplicationMessage {}

  /**
   * This copy is about to follow the given master, or to become the master if there is none. It
   * closes its replica links, and a demoted master fails its waiting clients. Synchronous, so that
   * no acknowledgment for the old role is handled in the new one.
   */
  record RoleChanged(Optional<Endpoint> master) implements ReplicationMessage {}

  /** An event of the file that holds the stream for a replica in a full resync. */
  record Spill(long sessionId, SpillEvent event) implements ReplicationMessage {}
}
