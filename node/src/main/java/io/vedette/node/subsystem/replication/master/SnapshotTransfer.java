package io.vedette.node.subsystem.replication.master;

import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.psync.PayloadHeader;
import io.vedette.protocol.rdb.RdbDialect;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.snapshot.SnapshotIdentity;
import io.vedette.store.snapshot.SnapshotSource;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Sends one snapshot to all replicas that were waiting when it began. Later replicas wait for the
 * next transfer.
 *
 * <p>Replicas that support an end mark receive each chunk as it is produced. The others need the
 * length first, so their chunks are buffered, up to {@link #MAX_COLLECTED_BYTES}. The keyspace scan
 * advances at the speed of the slowest replica, and this backpressure bounds memory use. Confined
 * to the shard's thread.
 */
final class SnapshotTransfer {
  /** The maximum snapshot size buffered for replicas that need its length in advance. */
  static final long MAX_COLLECTED_BYTES = 1L << 30;

  /** The number of entries per slice, which takes well under a millisecond. */
  private static final int SLICE_ENTRIES = 512;

  /** The maximum size of a slice, unless a single entry is larger. */
  private static final long SLICE_BYTES = 1L << 20;

  private final PayloadHeader.Mark mark;
  private final List<ConnectedReplica> recipients;
  private final List<PagedBytes> collected = new ArrayList<>();
  private final boolean collects;
  private long collectedBytes;
  private SnapshotSource.Walk walk;

  /** Buffers the output produced before {@link #announce}; null afterwards. */
  private ByteArrayOutputStream early = new ByteArrayOutputStream();

  private SnapshotTransfer(List<ConnectedReplica> recipients, String mark) {
    this.recipients = new ArrayList<>(recipients);
    this.mark = new PayloadHeader.Mark(mark);
    this.collects = recipients.stream().anyMatch(r -> !r.progress.understandsMark());
  }

  /**
   * Starts a transfer, which sends nothing until {@link #announce}.
   *
   * @param mark the end mark, 40 random characters
   * @param slots the slots to send; empty for all
   * @return empty while another snapshot is in progress
   */
  static Optional<SnapshotTransfer> begin(
      List<ConnectedReplica> recipients,
      String mark,
      SnapshotSource source,
      SnapshotIdentity identity,
      SlotSet slots,
      RdbDialect dialect) {
    SnapshotTransfer transfer = new SnapshotTransfer(recipients, mark);
    Optional<SnapshotSource.Walk> walk = source.begin(identity, transfer::chunk, slots, dialect);
    walk.ifPresent(w -> transfer.walk = w);
    return walk.map(_ -> transfer);
  }

  /**
   * Sends the payload header and the buffered output to the recipients that support an end mark.
   * The caller must already have sent FULLRESYNC.
   */
  void announce() {
    byte[] line = mark.toBytes();
    sendPiece(PagedBytes.copyOf(line, 0, line.length));
    if (early.size() > 0) {
      sendPiece(PagedBytes.copyOf(early.toByteArray(), 0, early.size()));
    }
    early = null;
  }

  /** Sends bytes to the recipients that support an end mark, and releases them. */
  private void sendPiece(PagedBytes bytes) {
    for (ConnectedReplica recipient : recipients) {
      if (recipient.progress.understandsMark()) {
        recipient.send(bytes);
      }
    }
    bytes.release();
  }

  private void chunk(byte[] bytes, int offset, int length) {
    // The writer reuses its buffer. All links share this copy.
    PagedBytes copy = PagedBytes.copyOf(bytes, offset, length);
    if (collects && collectedBytes <= MAX_COLLECTED_BYTES) {
      collected.add(copy.retain());
      collectedBytes += length;
    }
    if (early != null) {
      early.write(bytes, offset, length);
      copy.release();
    } else {
      sendPiece(copy);
    }
  }

  /** Whether every recipient has capacity for more. */
  boolean allHaveCapacity() {
    for (ConnectedReplica recipient : recipients) {
      if (!recipient.hasCapacity()) {
        return false;
      }
    }
    return true;
  }

  /** Sends the next slice; returns whether anything is left. */
  boolean slice() {
    if (recipients.isEmpty()) {
      abort();
      return false;
    }
    if (walk.walk(SLICE_ENTRIES, SLICE_BYTES)) {
      return true;
    }
    byte[] end = mark.mark().getBytes(StandardCharsets.US_ASCII);
    for (ConnectedReplica recipient : List.copyOf(recipients)) {
      if (recipient.progress.understandsMark()) {
        recipient.send(end);
      } else {
        sendCollected(recipient);
      }
    }
    releaseCollected();
    return false;
  }

  private void sendCollected(ConnectedReplica recipient) {
    if (collectedBytes > MAX_COLLECTED_BYTES) {
      recipients.remove(recipient);
      recipient.close();
      return;
    }
    recipient.send(new PayloadHeader.Length(collectedBytes).toBytes());
    collected.forEach(recipient::send);
  }

  List<ConnectedReplica> recipients() {
    return List.copyOf(recipients);
  }

  void remove(long sessionId) {
    recipients.removeIf(r -> r.progress.sessionId() == sessionId);
  }

  /** Aborts the transfer. The caller must close the recipients' connections. */
  void abort() {
    walk.close();
    releaseCollected();
  }

  private void releaseCollected() {
    collected.forEach(PagedBytes::release);
    collected.clear();
  }
}
