package io.vedette.cli.importer;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.client.Address;
import io.vedette.protocol.rdb.RdbException;
import io.vedette.protocol.rdb.RdbReader;
import java.io.IOException;

/**
 * Imports from one master by replication: applies its snapshot and then its replication stream to
 * the target.
 */
final class ReplicationImport implements AutoCloseable {
  private static final int PIECE_BYTES = 64 * 1024;
  private static final int ALIVE_MS = 1_000;
  private static final int WAIT_MS = 200;

  private final Address master;
  private final MasterFeed feed;
  private final TargetConnections connections;
  private final ImportProgress progress;
  private final boolean isAlone;
  private final ModuleData modules;
  private long aliveAtMs = System.nanoTime() / 1_000_000;
  private volatile long reachedOffset = -1;
  private volatile ClusterException failure;

  /**
   * @param isAlone whether all keys of the source are this master's
   */
  ReplicationImport(
      Address master,
      MasterFeed feed,
      TargetConnections connections,
      ImportProgress progress,
      boolean isAlone,
      ModuleData modules) {
    this.master = master;
    this.feed = feed;
    this.connections = connections;
    this.progress = progress;
    this.isAlone = isAlone;
    this.modules = modules;
  }

  void start() {
    Thread.ofPlatform().daemon().name("copy-" + master).start(this::run);
  }

  /** Up to where in the master's history the database has everything; -1: not its snapshot yet. */
  long reachedOffset() {
    if (failure != null) {
      throw failure;
    }
    return reachedOffset;
  }

  private void run() {
    try {
      copy();
    } catch (IOException e) {
      failure = new ClusterException(e.getMessage(), e);
    } catch (ClusterException e) {
      failure = e;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      failure = new ClusterException("interrupted", e);
    }
  }

  private void copy() throws IOException, InterruptedException {
    SnapshotImport snapshot = new SnapshotImport(connections, progress, modules);
    RdbReader reader = new RdbReader(snapshot);
    byte[] piece = new byte[PIECE_BYTES];
    int used = 0;
    int length = 0;
    while (!reader.isComplete()) {
      length = next(piece);
      try {
        used = reader.feed(piece, 0, length);
      } catch (RdbException e) {
        throw new ClusterException(master + ": " + e.getMessage(), e);
      }
    }
    for (int left = feed.mark().length(); left > 0; ) {
      if (used == length) {
        length = next(piece);
        used = 0;
      }
      int passed = Math.min(left, length - used);
      used += passed;
      left -= passed;
    }
    connections.drain();
    reachedOffset = feed.snapshotOffset();
    StreamImport stream =
        new StreamImport(
            connections.first(),
            modules,
            isAlone,
            feed.snapshotOffset(),
            snapshot.streamDatabase());
    stream.take(piece, used, length - used);
    while (true) {
      length = next(piece);
      progress.wrote(stream.take(piece, 0, length));
      if (feed.spool().waitingBytes() == 0) {
        connections.first().drain();
        reachedOffset = stream.offset();
      }
    }
  }

  private int next(byte[] piece) throws IOException, InterruptedException {
    int length = feed.spool().read(piece, WAIT_MS);
    long nowMs = System.nanoTime() / 1_000_000;
    if (nowMs - aliveAtMs >= ALIVE_MS) {
      aliveAtMs = nowMs;
      feed.acknowledge(Math.max(reachedOffset, feed.snapshotOffset()));
    }
    return length;
  }

  @Override
  public void close() {
    feed.close();
    connections.close();
  }
}
