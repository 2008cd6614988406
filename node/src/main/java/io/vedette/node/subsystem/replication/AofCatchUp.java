package io.vedette.node.subsystem.replication;

import io.vedette.node.log.LogReader;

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
   * @param from what the replica has
   * @param behind where memory begins; the catch-up's until it is {@linkplain #covered covered}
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

  /** The files hold what is missing. */
  void covered() {
    covered = true;
    pull();
  }

  /** Requests the next piece if the link takes more. */
  void pull() {
    if (covered && !pulled && replica.hasCapacity()) {
      pulled = true;
      files.pull();
    }
  }

  /** Sends a piece; answers whether that was the last one. */
  boolean send(byte[] bytes) {
    pulled = false;
    replica.send(bytes);
    leftBytes -= bytes.length;
    if (leftBytes > 0) {
      pull();
    }
    return leftBytes == 0;
  }

  /** Ends it, at its end or before. */
  void stop() {
    files.stop();
    if (!covered) {
      behind.close();
    }
  }
}
