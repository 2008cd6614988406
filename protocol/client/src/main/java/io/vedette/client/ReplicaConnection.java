package io.vedette.client;

import io.vedette.protocol.psync.PayloadHeader;
import io.vedette.protocol.psync.PsyncReply;
import io.vedette.protocol.psync.Replconf;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;

/**
 * Requests a server's data over the replication protocol. One thread may read while another sends.
 */
public final class ReplicaConnection implements Closeable {
  /** How long a server may be silent; while it prepares a snapshot it sends empty lines. */
  private static final int SILENCE_MS = 60_000;

  private static final int CONNECT_MS = 10_000;
  private static final int MAX_LINE_BYTES = 1024;
  private static final byte[] EMPTY_LINE = {'\n'};

  /**
   * The address in the master's list of replicas. Sentinels remember every replica in that list
   * whose address they can resolve, so this is deliberately not a valid host name.
   */
  private static final String ANNOUNCED_HOST = "(vedette)";

  private final Address master;
  private final RespClient client;
  private final InputStream in;
  private boolean hasPendingReplconf;

  /** Connects; the message of an error names the server. */
  public ReplicaConnection(Address master, ClientAccess access) throws IOException {
    this.master = master;
    try {
      client = RespClient.connect(master, CONNECT_MS, access);
      client.setReadTimeoutMs(SILENCE_MS);
      in = client.input();
    } catch (IOException e) {
      throw new IOException(master + ": " + e.getMessage(), e);
    }
  }

  /** Asks for a snapshot and the stream after it. */
  public PsyncReply requestFullResync() throws IOException {
    announce(false);
    requestSnapshot();
    return readReply();
  }

  /** Performs the handshake that precedes a request for a snapshot. */
  public void announce(boolean snapshotOnly) throws IOException {
    sendIdentification();
    client.send(Replconf.valkeyVersion());
    client.flush();
    client.read();
    if (snapshotOnly) {
      client.call("REPLCONF", "rdb-only", "1");
    }
  }

  /** Sends the request for a snapshot without waiting for the reply. */
  public void requestSnapshot() throws IOException {
    client.send("PSYNC", "?", "-1");
    client.flush();
  }

  /**
   * Like {@link #requestSnapshot}, for a consistent backup: the master has paused its writes for
   * the cut at this Unix time.
   */
  public void requestSnapshotAtCut(long timeMs) throws IOException {
    client.send("REPLCONF", Replconf.CUT_OPTION, Long.toString(timeMs));
    requestSnapshot();
    hasPendingReplconf = true;
  }

  /** Reads the reply to a request for a snapshot. */
  public PsyncReply readReply() throws IOException {
    String line = line();
    if (hasPendingReplconf && line.equals("+OK")) {
      line = line();
    }
    hasPendingReplconf = false;
    return PsyncReply.parse(line);
  }

  /** Declares that this connection only archives the stream and must not count as a replica. */
  public void announceArchiver() throws IOException {
    client.require("REPLCONF", "capa", Replconf.ARCHIVER);
  }

  /**
   * Returns the offset up to which a Vedette master has the same stream; -1 if it is unrelated.
   *
   * @param path the known histories with their ends, as {@code ID:BYTES,ID:BYTES}
   */
  public long sharedBytes(String path) throws IOException {
    String reply = "+" + client.require("REPLCONF", Replconf.HISTORY_OPTION, path).text();
    if (!reply.startsWith(Replconf.SHARED_REPLY)) {
      throw new IOException(master + " did not report the shared history: " + reply);
    }
    return Long.parseLong(reply.substring(Replconf.SHARED_REPLY.length()));
  }

  /** Requests a partial resync from the given replication ID and offset. */
  public PsyncReply requestPartialResync(String replicationId, long reachedBytes)
      throws IOException {
    sendIdentification();
    return ask(replicationId, reachedBytes + 1);
  }

  /**
   * Sends the replica's REPLCONF options. A server may reject any of them; replication works
   * without them.
   */
  private void sendIdentification() throws IOException {
    client.call("REPLCONF", "ip-address", ANNOUNCED_HOST);
    client.call("REPLCONF", "capa", "eof", "capa", "psync2");
  }

  private PsyncReply ask(String replicationId, long offset) throws IOException {
    client.send("PSYNC", replicationId, Long.toString(offset));
    client.flush();
    return PsyncReply.parse(line());
  }

  /** Reads the snapshot's header, which gives its length or end marker. */
  public PayloadHeader header() throws IOException {
    return PayloadHeader.parse(line());
  }

  public synchronized void acknowledge(long offset) throws IOException {
    client.send(Replconf.acknowledgement(offset, -1));
    client.flush();
  }

  /** Sends a keepalive while the snapshot is being read. */
  public synchronized void sendKeepalive() throws IOException {
    client.send(EMPTY_LINE);
    client.flush();
  }

  /** Returns the input with the snapshot and the replication stream. */
  public InputStream input() {
    return in;
  }

  /** Reads the next non-empty line, without its line break. */
  private String line() throws IOException {
    StringBuilder line = new StringBuilder();
    while (true) {
      int next = in.read();
      if (next < 0) {
        throw new EOFException(master + " closed the connection");
      }
      if (next == '\n' && !line.isEmpty()) {
        return line.toString();
      }
      if (next != '\n' && next != '\r') {
        line.append((char) next);
      }
      if (line.length() > MAX_LINE_BYTES) {
        throw new IOException(
            master + " sent a reply that is not valid in the replication protocol");
      }
    }
  }

  /** Returns why the master refused to sync. */
  public static String reasonOf(PsyncReply reply) {
    return switch (reply) {
      case PsyncReply.NotNow r -> r.reason();
      case PsyncReply.NotSupported r -> r.reason();
      case PsyncReply.Malformed r -> r.reason();
      case PsyncReply.FullResync _, PsyncReply.Continue _ -> reply.toString();
    };
  }

  @Override
  public void close() throws IOException {
    client.close();
  }
}
