package io.vedette.node.subsystem.replication.common;

import io.vedette.node.log.LogReader;
import io.vedette.offheap.PagedBytes;

/**
 * A message to a {@code ReplicaLink}, the master's end of the connection to one replica. The link
 * answers with {@link ReplicationMessage}s. No array in a message is modified after it is sent.
 *
 * <pre>
 * HANDSHAKE    --Continue--------------&gt; CATCH_UP      Payload from a file, if any
 * HANDSHAKE    --FullResync------------&gt; SNAPSHOT      Payload from the key space
 * SNAPSHOT     --SnapshotEnded---------&gt; CATCH_UP
 * CATCH_UP     --StreamLog-------------&gt; STREAMING     LogAppended
 * any          --Close, Finish, error--&gt; CLOSED
 * </pre>
 *
 * <p>In HANDSHAKE and SNAPSHOT the replica does not have this master's history yet, so the link
 * discards its acknowledgments.
 */
public sealed interface ReplicaLinkMessage {
  // ---- from the shard

  /**
   * Answers PSYNC with a partial resync.
   *
   * @param replicationId null for a replica that does not support PSYNC2
   */
  record Continue(String replicationId) implements ReplicaLinkMessage {}

  /**
   * Answers PSYNC with a full resync. The snapshot corresponds to this offset.
   *
   * @param isSync whether the request was SYNC, which gets the snapshot without a reply line
   */
  record FullResync(String replicationId, long offset, boolean isSync)
      implements ReplicaLinkMessage {}

  /**
   * The next bytes of the snapshot, or of the backlog in the append-only file. They are off-heap,
   * because one write to the key space can add a whole large value to a snapshot. The message holds
   * one reference, which the link releases.
   */
  record Payload(PagedBytes bytes) implements ReplicaLinkMessage {}

  /** The snapshot is complete, and any further payload is the stream from a spill file. */
  enum SnapshotEnded implements ReplicaLinkMessage {
    INSTANCE
  }

  /**
   * Starts to stream the log from the cursor's position.
   *
   * <p>The cursor is the only state that the shard and the link share; it lets the link send the
   * log's bytes without a copy in a message. Both actors run on the same thread. Only the link
   * advances the cursor. Only the shard appends to the log and closes the cursor, and it reads the
   * position to measure the replica's lag. The link sends nothing from a closed cursor, because the
   * log may hold another history by then.
   */
  record StreamLog(LogReader cursor) implements ReplicaLinkMessage {}

  /** The log has grown after the link had sent all of it. One message covers many batches. */
  enum LogAppended implements ReplicaLinkMessage {
    INSTANCE
  }

  /** Sends a newline, so that a replica that waits for its snapshot does not time out. */
  enum KeepAlive implements ReplicaLinkMessage {
    INSTANCE
  }

  /** Closes the connection after the snapshot has been sent, for a peer that wants no stream. */
  enum Finish implements ReplicaLinkMessage {
    INSTANCE
  }

  /** Closes the connection at once and stops the link. */
  enum Close implements ReplicaLinkMessage {
    INSTANCE
  }

  // ---- from the socket

  /** Input from the replica. It may begin and end in the middle of a command. */
  record Received(byte[] bytes) implements ReplicaLinkMessage {}

  /** The socket accepts output again. */
  enum Writable implements ReplicaLinkMessage {
    INSTANCE
  }
}
