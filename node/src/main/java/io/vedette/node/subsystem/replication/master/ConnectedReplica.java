package io.vedette.node.subsystem.replication.master;

import io.vedette.node.engine.runtime.ChildActorsAdapter;
import io.vedette.node.engine.runtime.TickPacer;
import io.vedette.node.log.LogReader;
import io.vedette.node.subsystem.replication.common.ReplicaLinkMessage;
import io.vedette.offheap.PagedBytes;
import io.vedette.store.client.OutputBufferLimit;
import io.vedette.store.command.ClientSocket;

/** The shard's view of one replica: its progress, and the address of its {@link ReplicaLink}. */
final class ConnectedReplica {
  /** The payload in flight to the link at which the shard stops producing more. */
  static final long MAX_UNSENT_BYTES = 256 * 1024;

  /** Replicas acknowledge once a second, even without writes. */
  private static final long ACK_OVERDUE_MS = 1_500;

  private static final long NEVER = Long.MIN_VALUE;

  final ReplicaProgress progress;

  /** Null unless the append-only file is being read for this replica. */
  AofCatchUp catchUp;

  /** Null unless a part of the stream waits in a file. */
  LogSpill spill;

  /** Tracks for how long the replica has been near its output buffer limit. */
  final OutputBufferLimit.Watch nearLimit = new OutputBufferLimit.Watch();

  /** Null once the link owns the connection. */
  private ClientSocket socket;

  /** Null until PSYNC. */
  private ChildActorsAdapter.Child<ReplicaLinkMessage> link;

  private boolean isLoadingSnapshot;
  private long unsentBytes;
  private long sentPayloadBytes;
  private long fullSinceMs = NEVER;
  private long blockingSinceMs = NEVER;
  private long positionSeen = -1;
  private long positionSeenMs;

  ConnectedReplica(ReplicaProgress progress, ClientSocket socket) {
    this.progress = progress;
    this.socket = socket;
  }

  /** Records that a link has taken over the connection. */
  void setLink(ChildActorsAdapter.Child<ReplicaLinkMessage> owner) {
    link = owner;
    socket = null;
  }

  boolean hasLink() {
    return link != null;
  }

  ChildActorsAdapter.Child<ReplicaLinkMessage> link() {
    return link;
  }

  /** Sends a copy of a part of a snapshot or of the backlog. */
  void send(byte[] payload) {
    PagedBytes copy = PagedBytes.copyOf(payload, 0, payload.length);
    send(copy);
    copy.release();
  }

  /** Sends a part of a snapshot. The caller keeps its own reference. */
  void send(PagedBytes payload) {
    unsentBytes += payload.length();
    link.tell(new ReplicaLinkMessage.Payload(payload.retain()));
  }

  void onPayloadSent(long bytes) {
    sentPayloadBytes += bytes;
    unsentBytes -= bytes;
    fullSinceMs = NEVER;
  }

  /** Returns for how long the link has been full without sending anything. Called on each tick. */
  long updateStalledMs(long nowMs) {
    if (hasCapacity()) {
      return 0;
    }
    if (fullSinceMs == NEVER) {
      fullSinceMs = nowMs;
    }
    return nowMs - fullSinceMs;
  }

  /** Returns how long this peer's snapshot has delayed other full resyncs. Called on each tick. */
  long updateBlockingMs(boolean isBlocking, long nowMs) {
    if (!isBlocking) {
      blockingSinceMs = NEVER;
      return 0;
    }
    if (blockingSinceMs == NEVER) {
      blockingSinceMs = nowMs;
    }
    return nowMs - blockingSinceMs;
  }

  /**
   * Returns how long the peer has read nothing although data was available. Called on each tick.
   */
  long updateUnreadMs(long nowMs) {
    LogReader cursor = progress.reader();
    long position = sentPayloadBytes + (spill == null ? cursor.position() : 0);
    if (position != positionSeen || cursor.lagBytes() == 0) {
      positionSeen = position;
      positionSeenMs = nowMs;
    }
    return nowMs - positionSeenMs;
  }

  /**
   * Returns until when a peer that has the whole stream needs no tick. Ticks resume as soon as an
   * acknowledgment is overdue, so that every timeout for a silent replica is on time.
   */
  long idleUntilMs(long writtenOffset, long maxSilenceMs) {
    if (progress.state() != ReplicaProgress.State.ONLINE
        || catchUp != null
        || spill != null
        // A peer that only asked for a snapshot has no reader.
        || progress.reader() == null
        || progress.reader().lagBytes() > 0) {
      return TickPacer.BUSY;
    }
    if (progress.isBackup()) {
      return TickPacer.IDLE;
    }
    return progress.appliedOffset() < writtenOffset
        ? TickPacer.BUSY
        : progress.lastAckMs() + Math.min(maxSilenceMs, ACK_OVERDUE_MS);
  }

  /** Returns the size of the snapshot payload that waits to be sent. */
  long unsentBytes() {
    return unsentBytes;
  }

  /** Whether the link takes more payload. */
  boolean hasCapacity() {
    return unsentBytes < MAX_UNSENT_BYTES;
  }

  /** Starts the stream after a snapshot, if required only after the first acknowledgment. */
  void endSnapshot(boolean afterAck) {
    link.tell(ReplicaLinkMessage.SnapshotEnded.INSTANCE);
    isLoadingSnapshot = true;
    if (!afterAck) {
      startStream();
    }
  }

  /**
   * Whether the replica is still receiving or loading its snapshot, so that its pending stream can
   * be buffered in a file.
   */
  boolean maySpill() {
    return isLoadingSnapshot || progress.state() == ReplicaProgress.State.RECEIVING;
  }

  /** Starts the stream of a replica that has loaded its snapshot; does nothing for any other. */
  void startStream() {
    if (!isLoadingSnapshot) {
      return;
    }
    isLoadingSnapshot = false;
    if (spill == null) {
      streamLog();
    } else {
      spill.startSending();
      sendSpilled();
    }
  }

  /** Sends more of the spill file, and switches to the log in memory at its end. */
  void sendSpilled() {
    if (spill.send()) {
      endCatchUp();
      streamLog();
    }
  }

  void streamLog() {
    link.tell(new ReplicaLinkMessage.StreamLog(progress.reader()));
  }

  /**
   * Tells the link that the log has grown beyond an offset. A link that has not reached that offset
   * needs no message: it already has a pending message, or is waiting for its socket or its
   * snapshot.
   */
  void onLogAppended(long previousOffset) {
    LogReader cursor = progress.reader();
    if (cursor != null && cursor.position() >= previousOffset) {
      link.tell(ReplicaLinkMessage.LogAppended.INSTANCE);
    }
  }

  void endCatchUp() {
    if (spill != null) {
      spill.close();
      spill = null;
    }
    if (catchUp != null) {
      catchUp.stop();
      catchUp = null;
    }
  }

  /** Closes the connection and releases the log. */
  void close() {
    endCatchUp();
    progress.closed();
    if (link == null) {
      socket.abort();
    } else {
      link.tell(ReplicaLinkMessage.Close.INSTANCE);
    }
  }

  /** Returns the replica's address for log messages. */
  String describe() {
    return progress.host() + ":" + progress.listeningPort();
  }
}
