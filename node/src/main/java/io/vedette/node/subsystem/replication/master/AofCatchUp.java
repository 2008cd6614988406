package io.vedette.node.subsystem.replication.master;

import io.vedette.node.log.LogReader;
import io.vedette.node.subsystem.replication.common.ReplicationPort;

/**
 * Streams the append-only file to one replica, as fast as its connection allows, until it reaches
 * the in-memory log. The log is retained from that offset on. Confined to the shard's thread.
 */
final class AofCatchUp {
  private final long from;
  private final LogReader behind;
  private final ConnectedReplica replica;
  private final ReplicationPort.FileFeed files;
  private long leftBytes;
  private boolean covered;
  private boolean pulled;

  /**
   * @param from the replica's offset
   * @param behind a reader at the start of the in-memory log, which this object owns until {@link
   *     #covered}
   */
  AofCatchUp(
      long from, LogReader behind, ConnectedReplica replica, ReplicationPort.FileFeed files) {
    this.from = from;
    this.behind = behind;
    this.replica = replica;
    this.files = files;
    this.leftBytes = behind.position() - from;
  }

  long from() {
    return from;
  }

  LogReader behind() {
    return behind;
  }

  /** Called when the files are known to contain the missing range. */
  void covered() {
    covered = true;
    pull();
  }

  /** Requests the next piece if the link has capacity. */
  void pull() {
    if (covered && !pulled && replica.hasCapacity()) {
      pulled = true;
      files.pull();
    }
  }

  /** Sends a piece; returns whether it was the last. */
  boolean send(byte[] bytes) {
    pulled = false;
    replica.send(bytes);
    leftBytes -= bytes.length;
    if (leftBytes > 0) {
      pull();
    }
    return leftBytes == 0;
  }

  /** Stops reading, whether or not the catch-up is complete. */
  void stop() {
    files.stop();
    if (!covered) {
      behind.close();
    }
  }
}
