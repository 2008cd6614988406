package io.vedette.cli.importer;

import io.vedette.cli.client.ReplicaConnection;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.client.Address;
import io.vedette.cluster.client.ClientAccess;
import io.vedette.protocol.psync.PayloadHeader;
import io.vedette.protocol.psync.PsyncReply;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Replicates from a source master, writing its snapshot and then its replication stream to a {@link
 * Spool}. If the connection is lost during the stream, it reconnects, provided that a partial
 * resync is possible.
 */
final class MasterFeed implements Closeable {
  private static final int PIECE_BYTES = 64 * 1024;
  private static final int RETRY_MS = 500;
  private static final int TRIES = 120;

  private final Address master;
  private final ClientAccess access;
  private final Spool spool;
  private final PsyncReply.FullResync begin;
  private volatile ReplicaConnection connection;
  private String historyId;
  private volatile String mark = "";
  private volatile boolean streams;
  private volatile boolean closed;
  private long receivedBytes;

  private MasterFeed(
      Address master,
      ClientAccess access,
      Spool spool,
      ReplicaConnection connection,
      PsyncReply.FullResync begin) {
    this.master = master;
    this.access = access;
    this.spool = spool;
    this.connection = connection;
    this.begin = begin;
    this.historyId = begin.replicationId();
    this.receivedBytes = begin.offsetBytes();
  }

  /**
   * Asks for everything.
   *
   * @param directory for what the database takes more slowly than it comes
   * @throws RefusedException if the server has no replicas, or none like this
   */
  static MasterFeed begin(Address master, ClientAccess access, Path directory)
      throws IOException, RefusedException {
    ReplicaConnection connection = new ReplicaConnection(master, access);
    PsyncReply reply = connection.askForAll(false);
    if (!(reply instanceof PsyncReply.FullResync begin)) {
      connection.close();
      throw new RefusedException(ReplicaConnection.reasonOf(reply));
    }
    MasterFeed feed = new MasterFeed(master, access, new Spool(directory), connection, begin);
    Thread.ofPlatform().daemon().name("master-" + master).start(feed::run);
    return feed;
  }

  /** A server that does not let us follow it. */
  static final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    RefusedException(String reason) {
      super(reason);
    }
  }

  Spool spool() {
    return spool;
  }

  /** Where in the master's history the snapshot stands. */
  long snapshotOffset() {
    return begin.offsetBytes();
  }

  /** What stands between the snapshot and the stream; known when that begins. Empty: nothing. */
  String mark() {
    return mark;
  }

  /** Tells the master up to where the database has its stream, or that we still live. */
  void acknowledge(long offset) {
    try {
      if (streams) {
        connection.acknowledge(offset);
      } else {
        connection.sayAlive();
      }
    } catch (IOException _) {
      // Who reads hears of it.
    }
  }

  private void run() {
    try {
      // Masters wait for more replicas before they begin.
      snapshot(connection.header(), connection.input());
      connection.acknowledge(begin.offsetBytes());
      streams = true;
      while (!closed) {
        stream();
      }
    } catch (IOException | ClusterException e) {
      spool.end(new IOException(master + ": " + e.getMessage(), e));
    }
  }

  private void snapshot(PayloadHeader header, InputStream in) throws IOException {
    switch (header) {
      case PayloadHeader.Length(long bytes) -> snapshotOf(bytes, in);
      case PayloadHeader.Mark(String end) -> {
        mark = end;
        snapshotUntilMark(in);
      }
      case PayloadHeader.Malformed(String reason) -> throw new IOException(reason);
    }
  }

  private void snapshotOf(long bytes, InputStream in) throws IOException {
    byte[] piece = new byte[PIECE_BYTES];
    for (long left = bytes; left > 0; ) {
      int length = in.read(piece, 0, (int) Math.min(left, piece.length));
      if (length < 0) {
        throw lostInSnapshot();
      }
      spool.append(piece, length);
      left -= length;
    }
  }

  /** The master sends nothing behind the mark before it hears from us. */
  private void snapshotUntilMark(InputStream in) throws IOException {
    byte[] piece = new byte[PIECE_BYTES];
    String last = "";
    while (!last.equals(mark)) {
      int length = in.read(piece);
      if (length < 0) {
        throw lostInSnapshot();
      }
      spool.append(piece, length);
      int from = Math.max(0, length - mark.length());
      last += new String(piece, from, length - from, StandardCharsets.ISO_8859_1);
      last = last.substring(Math.max(0, last.length() - mark.length()));
    }
  }

  private static EOFException lostInSnapshot() {
    return new EOFException("closed the connection in the middle of the snapshot");
  }

  private void stream() throws IOException {
    byte[] piece = new byte[PIECE_BYTES];
    try {
      InputStream in = connection.input();
      for (int length = in.read(piece); length >= 0; length = in.read(piece)) {
        receivedBytes += length;
        spool.append(piece, length);
      }
    } catch (IOException e) {
      if (closed) {
        return;
      }
    }
    goOn();
  }

  private void goOn() throws IOException {
    streams = false;
    IOException last = new EOFException("closed the connection");
    for (int i = 0; i < TRIES && !closed; i++) {
      try {
        connection.close();
        connection = new ReplicaConnection(master, access);
        PsyncReply reply = connection.askToGoOn(historyId, receivedBytes);
        if (reply instanceof PsyncReply.Continue(String id)) {
          historyId = id == null ? historyId : id;
          streams = true;
          return;
        }
        if (reply instanceof PsyncReply.FullResync) {
          throw new ClusterException(
              "partial resync failed after the connection was lost; restart the import");
        }
        last = new IOException(ReplicaConnection.reasonOf(reply));
      } catch (IOException e) {
        last = e;
      }
      PollSleep.ms(RETRY_MS);
    }
    throw last;
  }

  @Override
  public void close() {
    closed = true;
    try {
      connection.close();
      spool.close();
    } catch (IOException _) {
      // Neither is of use any more.
    }
  }
}
