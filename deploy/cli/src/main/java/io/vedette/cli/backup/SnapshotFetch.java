package io.vedette.cli.backup;

import io.vedette.cli.client.ReplicaConnection;
import io.vedette.cluster.client.Address;
import io.vedette.cluster.client.ClientAccess;
import io.vedette.protocol.psync.PayloadHeader;
import io.vedette.protocol.psync.PsyncReply;
import io.vedette.protocol.rdb.RdbException;
import io.vedette.protocol.rdb.RdbReader;
import io.vedette.protocol.rdb.check.RdbCheck;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;

/**
 * Downloads a snapshot over the replication protocol, without the command stream that normally
 * follows. Verifies the snapshot's structure and checksum during the transfer.
 */
final class SnapshotFetch implements Closeable {
  private static final int PIECE_BYTES = 256 * 1024;

  /** What was fetched. */
  record Fetched(PsyncReply.FullResync position, long bytes, String sha256, long keys) {}

  private final Address from;
  private final ReplicaConnection connection;
  private final InputStream in;

  SnapshotFetch(Address from, ClientAccess access) throws IOException {
    this.from = from;
    this.connection = new ReplicaConnection(from, access);
    this.in = connection.input();
  }

  /** Fetches the snapshot into a stream. */
  Fetched fetch(OutputStream to) throws IOException, BackupException {
    PsyncReply reply = connection.askForAll(true);
    if (!(reply instanceof PsyncReply.FullResync position)) {
      throw new BackupException(
          from + " refused to send a snapshot: " + ReplicaConnection.reasonOf(reply));
    }
    String mark =
        switch (connection.header()) {
          case PayloadHeader.Malformed malformed ->
              throw new BackupException(from + ": " + malformed.reason());
          case PayloadHeader.Length _ -> "";
          case PayloadHeader.Mark end -> end.mark();
        };
    return read(to, position, mark);
  }

  private Fetched read(OutputStream to, PsyncReply.FullResync position, String mark)
      throws IOException, BackupException {
    RdbCheck check = new RdbCheck(System.currentTimeMillis(), new Silent());
    RdbReader reader = new RdbReader(check);
    MessageDigest digest = Sha256.begin();
    byte[] piece = new byte[PIECE_BYTES];
    long bytes = 0;
    byte[] rest = new byte[0];
    try {
      while (!reader.isComplete()) {
        int length = in.read(piece);
        if (length < 0) {
          throw new EOFException(from + " closed the connection in the middle of the snapshot");
        }
        int used = reader.feed(piece, 0, length);
        to.write(piece, 0, used);
        digest.update(piece, 0, used);
        bytes += used;
        rest = Arrays.copyOfRange(piece, used, length);
      }
    } catch (RdbException e) {
      throw new BackupException(
          from
              + " sent a snapshot that is invalid at byte "
              + reader.position()
              + ": "
              + e.getMessage());
    }
    checkMark(mark, rest);
    return new Fetched(position, bytes, Sha256.end(digest), check.keys());
  }

  private void checkMark(String mark, byte[] rest) throws IOException, BackupException {
    if (mark.isEmpty()) {
      return;
    }
    byte[] end = Arrays.copyOf(rest, mark.length());
    int have = Math.min(rest.length, mark.length());
    in.readNBytes(end, have, mark.length() - have);
    if (!mark.equals(new String(end, StandardCharsets.ISO_8859_1))) {
      throw new BackupException(from + " sent a snapshot without the expected end marker");
    }
  }

  @Override
  public void close() throws IOException {
    connection.close();
  }

  static final class Silent implements RdbCheck.Listener {
    @Override
    public void aux(String name, String value) {
      // Only whether it can be read counts.
    }

    @Override
    public void database(int index) {
      // Only whether it can be read counts.
    }
  }
}
