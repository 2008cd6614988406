package io.vedette.node.subsystem.replication.master;

import io.vedette.node.log.LogReader;
import io.vedette.node.subsystem.replication.common.ReplicationPort;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Keeps the stream that accumulates during one replica's full resync in a temporary file, and sends
 * it after the snapshot. The log in memory then stays short, however long the resync takes. If the
 * file cannot grow, the rest stays in memory. Confined to the shard's thread.
 *
 * <pre>
 * file: [sent ... | unsent ...]   memory: [being written | from the cursor to the end of the log]
 * </pre>
 */
final class LogSpill {
  static final int PIECE_BYTES = 256 * 1024;

  /** Enough writes in flight to keep the disk busy while the shard serves clients. */
  private static final int MAX_PENDING_WRITES = 16;

  private final LogReader cursor;
  private final ConnectedReplica replica;
  private final ReplicationPort.SpillFile file;

  /** The pieces that were taken from the log and are not in the file, oldest first. */
  private final Queue<byte[]> unwritten = new ArrayDeque<>();

  private long unsentFileBytes;

  /** The smallest number of unsent bytes since sending began. */
  private long leastUnsentBytes;

  private boolean isFull;
  private boolean isSending;
  private boolean isReadPending;

  LogSpill(LogReader cursor, ConnectedReplica replica, ReplicationPort.SpillFile file) {
    this.cursor = cursor;
    this.replica = replica;
    this.file = file;
  }

  /** Moves the log to the file until at most this many bytes are left in memory. */
  void spillDownTo(long keptBytes) {
    while (!isFull && unwritten.size() < MAX_PENDING_WRITES && cursor.lagBytes() > keptBytes) {
      byte[] piece = cursor.take(PIECE_BYTES);
      unwritten.add(piece);
      file.append(piece);
    }
  }

  void onWritten() {
    unsentFileBytes += unwritten.remove().length;
  }

  /** Called when the file cannot grow. Unwritten pieces are sent from memory. */
  void onFull() {
    isFull = true;
  }

  /** The replica has its snapshot and is ready for the stream. */
  void startSending() {
    leastUnsentBytes = unsentFileBytes;
    isSending = true;
  }

  void onRead(byte[] piece) {
    isReadPending = false;
    unsentFileBytes -= piece.length;
    leastUnsentBytes = Math.min(leastUnsentBytes, unsentFileBytes);
    replica.send(piece);
  }

  /** Sends what the link can take; returns whether everything before the cursor has been sent. */
  boolean send() {
    if (!isSending) {
      return false;
    }
    if (unsentFileBytes > 0 && !isReadPending && replica.hasCapacity()) {
      isReadPending = true;
      file.read((int) Math.min(unsentFileBytes, 4 * PIECE_BYTES));
    }
    while (isFull && unsentFileBytes == 0 && !unwritten.isEmpty()) {
      replica.send(unwritten.remove());
    }
    return unsentFileBytes == 0 && unwritten.isEmpty();
  }

  /** Returns by how much the replica has fallen behind since it began to read the file. */
  long growthBytes() {
    return isSending ? unsentFileBytes - leastUnsentBytes : 0;
  }

  void close() {
    file.close();
  }
}
