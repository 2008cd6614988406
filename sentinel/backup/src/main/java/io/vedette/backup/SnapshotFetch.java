package io.vedette.backup;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.ReplicaConnection;
import io.vedette.protocol.psync.PayloadHeader;
import io.vedette.protocol.psync.PsyncReply;
import io.vedette.protocol.rdb.RdbReader;
import io.vedette.protocol.rdb.check.RdbCheck;
import io.vedette.protocol.rdb.error.RdbException;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.function.LongConsumer;

/**
 * Downloads a snapshot over the replication protocol, without the command stream that normally
 * follows. Verifies the snapshot's structure and checksum during the transfer.
 */
final class SnapshotFetch implements Closeable {
  private static final int PIECE_BYTES = 64 * 1024;
  private static final long PROGRESS_NS = 5_000_000_000L;

  /** The metadata of a downloaded snapshot. */
  record Fetched(PsyncReply.FullResync position, long bytes, String sha256, long keys) {}

  private final Address from;
  private final ReplicaConnection connection;
  private final InputStream in;
  private PsyncReply.FullResync position;

  /** Connects and announces that only a snapshot is wanted. */
  SnapshotFetch(Address from, ClientAccess access) throws IOException {
    this.from = from;
    this.connection = new ReplicaConnection(from, access);
    this.in = connection.input();
    try {
      connection.announce(true);
    } catch (IOException e) {
      connection.close();
      throw e;
    }
  }

  Address address() {
    return from;
  }

  /** Asks for a snapshot, which the server starts when it can. */
  void request() throws IOException {
    connection.requestSnapshot();
  }

  /** Asks for a snapshot, which the master starts at once or refuses. */
  void requestAtCut(long timeMs) throws IOException {
    connection.requestSnapshotAtCut(timeMs);
  }

  /** Waits until the requested snapshot has begun. */
  void awaitStart() throws IOException {
    PsyncReply reply = connection.readReply();
    if (!(reply instanceof PsyncReply.FullResync started)) {
      throw new IOException(
          from + " refused to send a snapshot: " + ReplicaConnection.reasonOf(reply));
    }
    position = started;
  }

  /**
   * Transfers the snapshot.
   *
   * @param progress receives the number of keys every few seconds
   */
  Fetched copyTo(OutputStream to, LongConsumer progress) throws IOException, BackupException {
    return read(to, header() instanceof PayloadHeader.Mark(String mark) ? mark : "", progress);
  }

  /** Transfers the snapshot in constant memory. The number of keys in the result is -1. */
  Fetched copyUnparsedTo(OutputStream to) throws IOException, BackupException {
    MessageDigest digest = Sha256.begin();
    long bytes = UnparsedSnapshot.copy(header(), in, new DigestOutputStream(to, digest));
    return new Fetched(position, bytes, Sha256.end(digest), -1);
  }

  private PayloadHeader header() throws IOException, BackupException {
    PayloadHeader header = connection.header();
    if (header instanceof PayloadHeader.Malformed malformed) {
      throw new BackupException(from + ": " + malformed.reason());
    }
    return header;
  }

  private Fetched read(OutputStream to, String mark, LongConsumer progress)
      throws IOException, BackupException {
    RdbCheck check = new RdbCheck(System.currentTimeMillis(), (_, _) -> {});
    RdbReader reader = new RdbReader(check);
    MessageDigest digest = Sha256.begin();
    byte[] piece = new byte[PIECE_BYTES];
    long bytes = 0;
    long reportedNs = System.nanoTime();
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
        if (System.nanoTime() - reportedNs >= PROGRESS_NS) {
          reportedNs = System.nanoTime();
          progress.accept(check.keys());
        }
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
}
