package io.vedette.cli.importer.replication;

import io.vedette.cli.importer.connection.ImportEndpoint;
import io.vedette.cli.importer.connection.Latin1;
import io.vedette.cli.importer.connection.RetryTimer;
import io.vedette.client.Connections;
import io.vedette.client.ReplicaConnection;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PollSleep;
import io.vedette.protocol.psync.PayloadHeader;
import io.vedette.protocol.psync.PsyncReply;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Replicates from a source master, writing its snapshot and then its replication stream to a {@link
 * Spool}. After a lost connection it continues with a partial resync. If that is not possible, the
 * spool ends with a {@link ResyncRequiredException}.
 */
public final class MasterFeed implements Closeable {
  private static final int READ_BYTES = 64 * 1024;
  private static final int HEARTBEAT_INTERVAL_MS = 500;

  /** Thrown if a server does not accept the import as a replica. */
  public static final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    public RefusedException(String reason) {
      super(reason);
    }
  }

  private final ImportEndpoint master;
  private final Spool spool;
  private final long snapshotOffset;
  private volatile ReplicaConnection connection;
  private volatile String replicationId;
  private volatile String endMark = "";
  private volatile boolean isStreaming;
  private volatile boolean isClosed;
  private volatile long appliedOffset;
  private long receivedOffset;

  private MasterFeed(
      ImportEndpoint master,
      Spool spool,
      ReplicaConnection connection,
      PsyncReply.FullResync start) {
    this.master = master;
    this.spool = spool;
    this.connection = connection;
    this.replicationId = start.replicationId();
    this.snapshotOffset = start.offsetBytes();
    this.appliedOffset = snapshotOffset;
    this.receivedOffset = snapshotOffset;
  }

  /**
   * Requests a snapshot and the stream after it.
   *
   * @param directory the directory of the spool
   * @param retryTimeoutMs how long to retry if the connection fails
   */
  public static MasterFeed begin(ImportEndpoint master, Path directory, int retryTimeoutMs)
      throws RefusedException {
    RetryTimer retries = new RetryTimer(retryTimeoutMs);
    while (true) {
      ReplicaConnection connection = null;
      try {
        connection = new ReplicaConnection(master.address(), master.access());
        PsyncReply reply = connection.requestFullResync();
        if (!(reply instanceof PsyncReply.FullResync start)) {
          Connections.closeQuietly(connection);
          throw new RefusedException(ReplicaConnection.reasonOf(reply));
        }
        MasterFeed feed = new MasterFeed(master, new Spool(directory), connection, start);
        Thread.ofPlatform().daemon().name("master-" + master.address()).start(feed::receive);
        Thread.startVirtualThread(feed::sendHeartbeats);
        return feed;
      } catch (IOException e) {
        Connections.closeQuietly(connection);
        try {
          retries.backOff(master.describeFailure(e));
        } catch (ClusterException timeout) {
          // Some managed services answer PSYNC by closing the connection.
          throw new RefusedException(timeout.getMessage());
        }
      }
    }
  }

  public Spool spool() {
    return spool;
  }

  /** Returns the position of the snapshot in the master's history. */
  public long snapshotOffset() {
    return snapshotOffset;
  }

  public String replicationId() {
    return replicationId;
  }

  /** Returns the length of the mark between the snapshot and the stream, once data has arrived. */
  public int endMarkBytes() {
    return endMark.length();
  }

  /** Returns whether the snapshot is complete and the master is connected. */
  public boolean isStreaming() {
    return isStreaming;
  }

  /** Sets the offset that the next heartbeat acknowledges. */
  public void acknowledge(long offset) {
    appliedOffset = offset;
  }

  /**
   * Has a thread of its own, so that the master keeps the connection while the target is stalled.
   */
  private void sendHeartbeats() {
    while (!isClosed) {
      PollSleep.ms(HEARTBEAT_INTERVAL_MS);
      sendHeartbeat();
    }
  }

  private synchronized void sendHeartbeat() {
    try {
      if (isStreaming) {
        connection.acknowledge(appliedOffset);
      } else {
        connection.sendKeepalive();
      }
    } catch (IOException _) {
      // The receiving thread gets the error too.
    }
  }

  private void receive() {
    try {
      receiveSnapshot();
      while (!isClosed) {
        isStreaming = true;
        sendHeartbeat();
        IOException loss = receiveStream();
        isStreaming = false;
        if (!isClosed) {
          master.reportLoss(loss);
          resume();
        }
      }
    } catch (ResyncRequiredException e) {
      spool.end(e);
    } catch (ClusterException e) {
      spool.end(new IOException(e.getMessage(), e));
    } catch (RuntimeException | OutOfMemoryError e) {
      // Otherwise the import would wait for more data forever.
      spool.end(new IOException("cannot receive data from " + master + ": " + e, e));
    } finally {
      Connections.closeQuietly(connection);
    }
  }

  private void receiveSnapshot() throws ResyncRequiredException {
    byte[] buffer = new byte[READ_BYTES];
    try {
      switch (connection.header()) {
        case PayloadHeader.Length(long bytes) -> {
          for (long left = bytes; left > 0; ) {
            left -= transfer(buffer, (int) Math.min(left, buffer.length));
          }
        }
        case PayloadHeader.Mark(String mark) -> {
          endMark = mark;
          // The master sends nothing after the mark until it gets an acknowledgement.
          for (String tail = ""; !tail.equals(mark); ) {
            int length = transfer(buffer, buffer.length);
            int from = Math.max(0, length - mark.length());
            tail += Latin1.text(buffer, from, length - from);
            tail = tail.substring(Math.max(0, tail.length() - mark.length()));
          }
        }
        case PayloadHeader.Malformed(String reason) ->
            throw new ClusterException(master + " sent no snapshot: " + reason);
      }
    } catch (IOException e) {
      throw new ResyncRequiredException(
          "lost the connection to " + master + " during its snapshot (" + e.getMessage() + ")");
    }
  }

  /** Returns the error that ended the connection. */
  private IOException receiveStream() {
    byte[] buffer = new byte[READ_BYTES];
    try {
      while (true) {
        receivedOffset += transfer(buffer, buffer.length);
      }
    } catch (IOException e) {
      return e;
    }
  }

  private int transfer(byte[] buffer, int maxBytes) throws IOException {
    int length = connection.input().read(buffer, 0, maxBytes);
    if (length < 0) {
      throw new EOFException("connection closed by server");
    }
    spool.append(buffer, length);
    return length;
  }

  private void resume() throws ResyncRequiredException {
    RetryTimer retries = new RetryTimer();
    while (!isClosed) {
      Connections.closeQuietly(connection);
      PsyncReply reply;
      try {
        ReplicaConnection next = new ReplicaConnection(master.address(), master.access());
        reply = resumeWithPsync(next);
      } catch (IOException e) {
        retries.backOff(master.describeFailure(e));
        continue;
      }
      if (reply instanceof PsyncReply.Continue(String id)) {
        replicationId = id == null ? replicationId : id;
        return;
      }
      if (reply instanceof PsyncReply.FullResync) {
        throw new ResyncRequiredException(
            master
                + " no longer has the writes since the connection was lost (check its"
                + " repl-backlog-size)");
      }
      retries.backOff(master + " rejected PSYNC: " + ReplicaConnection.reasonOf(reply));
    }
  }

  /** Holds the lock so that no heartbeat is sent in the middle of the handshake. */
  private synchronized PsyncReply resumeWithPsync(ReplicaConnection next) throws IOException {
    connection = next;
    return next.requestPartialResync(replicationId, receivedOffset);
  }

  @Override
  public void close() {
    isClosed = true;
    Connections.closeQuietly(connection);
    Connections.closeQuietly(spool);
  }
}
