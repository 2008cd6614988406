package io.vedette.node.subsystem.replication;

import java.nio.charset.StandardCharsets;

/**
 * One replica in a {@link ConnectedReplicas}: its progress, its connection and its current data
 * source.
 */
final class ConnectedReplica {
  private static final byte[] NOTHING = {};

  final ReplicaProgress progress;
  final ReplicaOutput output;

  /** Null until it follows the log. */
  ReplicationPort.Feed feed;

  /** Null unless it is being fed from files, or these are being looked at for it. */
  AofCatchUp catchUp;

  /** Whether the stream begins with its next acknowledgement. */
  private boolean feedsOnceHeard;

  ConnectedReplica(ReplicaProgress progress, ReplicaOutput output) {
    this.progress = progress;
    this.output = output;
  }

  SnapshotTransfer.Recipient recipient() {
    return new SnapshotTransfer.Recipient(progress, output);
  }

  void send(String line) {
    byte[] bytes = line.getBytes(StandardCharsets.US_ASCII);
    output.send(bytes, 0, bytes.length);
  }

  /** Whether it has asked for data; it may do so once. */
  boolean hasAsked() {
    return progress.state() != ReplicaProgress.State.ANNOUNCED || catchUp != null;
  }

  /** Begins to feed it from the log when it says that it has loaded the snapshot. */
  void feedAfterFirstAck() {
    feedsOnceHeard = true;
  }

  /** It has acknowledged something. */
  void onAck(ReplicationPort port) {
    if (feedsOnceHeard) {
      feedsOnceHeard = false;
      startFeeding(port, NOTHING);
    }
  }

  /** Begins to feed it from the log: first these bytes, then what its reader finds. */
  void startFeeding(ReplicationPort port, byte[] first) {
    feed = port.feed(progress, output, first);
    feed.wake();
  }

  void endCatchUp() {
    if (catchUp != null) {
      catchUp.stop();
      catchUp = null;
    }
  }

  /** Ends all that feeds it; the connection is not touched. */
  void stopFeeding() {
    endCatchUp();
    if (feed != null) {
      feed.stop();
    }
    progress.closed();
  }

  /** How the log calls it. */
  String describe() {
    return progress.host() + ":" + progress.listeningPort();
  }
}
