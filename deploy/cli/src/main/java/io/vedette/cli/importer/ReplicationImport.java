package io.vedette.cli.importer;

import io.vedette.cli.importer.connection.RetryTimer;
import io.vedette.cli.importer.destination.ParallelKeyWriter;
import io.vedette.cli.importer.destination.TargetPipeline;
import io.vedette.cli.importer.replication.MasterFeed;
import io.vedette.cli.importer.replication.ResyncRequiredException;
import io.vedette.cli.importer.replication.StaleKeys;
import io.vedette.cli.importer.replication.StaleKeys.Key;
import io.vedette.cli.importer.replication.StreamImport;
import io.vedette.cli.importer.source.SourceMaster;
import io.vedette.cli.importer.value.DumpedKey;
import io.vedette.cli.importer.value.KeyReader;
import io.vedette.cli.importer.value.KeyScanner;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import io.vedette.runtime.MonotonicClock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;

/**
 * Imports from one master by replication, on a thread of its own. It applies the snapshot and then
 * the replication stream, and copies {@link StaleKeys} again. If the stream cannot be continued, it
 * starts over with a new snapshot.
 */
final class ReplicationImport implements StreamImport.Target, AutoCloseable {
  private static final int READ_BYTES = 1 << 20;
  private static final int POLL_MS = 20;
  private static final int MAX_LAG_MS = 1_000;

  /** Every snapshot costs the source a fork, so a link that always fails must end the import. */
  private static final int MAX_RESYNCS = 20;

  private final SourceMaster master;
  private final ImportContext context;
  private final ParallelKeyWriter writer;
  private final TargetPipeline pipeline;
  private final Thread thread;
  private final byte[] buffer = new byte[READ_BYTES];
  private volatile MasterFeed feed;
  private volatile long reachedOffset = -1;
  private volatile long caughtUpMs = MonotonicClock.nowMs();
  private volatile RuntimeException failure;
  private volatile boolean isStopped;
  private boolean mayResync = true;
  private long nextRoundMs = MonotonicClock.nowMs();

  ReplicationImport(SourceMaster master, MasterFeed feed, ImportContext context) {
    this.master = master;
    this.feed = feed;
    this.context = context;
    this.writer = context.newWriter();
    this.pipeline = new TargetPipeline(context.target().endpoint(), context.confirmation());
    this.thread =
        Thread.ofPlatform()
            .daemon()
            .name("copy-" + master.endpoint().address())
            .unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  /**
   * Returns the offset up to which the target has every write; -1 during a snapshot. Throws the
   * failure that has ended this import, if there is one.
   */
  long reachedOffset() {
    if (failure != null) {
      throw failure;
    }
    return reachedOffset;
  }

  boolean isLagging() {
    return reachedOffset < 0 || MonotonicClock.nowMs() - caughtUpMs > MAX_LAG_MS;
  }

  /** Makes the import fail instead of starting over, because clients may soon use the target. */
  synchronized void forbidResync() {
    mayResync = false;
  }

  private void run() {
    try {
      for (int resyncs = 0; !isStopped; resyncs++) {
        SnapshotImport snapshot = new SnapshotImport(writer, context);
        try {
          copy(snapshot);
        } catch (ResyncRequiredException e) {
          snapshot.discardCounts();
          resync(e.getMessage(), resyncs);
        }
      }
    } catch (IOException | MasterFeed.RefusedException e) {
      failure = new ClusterException(e.getMessage(), e);
    } catch (InterruptedException e) {
      failure = ClusterException.interrupted(e);
    } catch (RuntimeException e) {
      failure = e;
    } catch (OutOfMemoryError e) {
      failure = new ClusterException("out of memory; set a larger -Xmx in VEDETTE_JVM_OPTS", e);
    }
  }

  private void copy(SnapshotImport snapshot) throws IOException, InterruptedException {
    int length = 0;
    int used = 0;
    try {
      while (!snapshot.isComplete() && !isStopped) {
        length = feed.spool().read(buffer, POLL_MS);
        used = snapshot.take(buffer, length);
      }
    } finally {
      writer.drain();
    }
    for (used += feed.endMarkBytes(); used > length && !isStopped; ) {
      used -= length;
      length = feed.spool().read(buffer, POLL_MS);
    }
    if (isStopped) {
      return;
    }
    StaleKeys staleKeys = new StaleKeys();
    StreamImport stream =
        new StreamImport(
            master,
            this,
            staleKeys,
            context.modules(),
            feed.snapshotOffset(),
            snapshot.streamDatabase());
    while (!isStopped) {
      context.progress().wrote(stream.take(buffer, used, length - used));
      checkpoint(staleKeys, stream.offset());
      used = 0;
      length = feed.spool().read(buffer, POLL_MS);
    }
  }

  private void checkpoint(StaleKeys staleKeys, long offset) {
    pipeline.checkConnection();
    long startMs = MonotonicClock.nowMs();
    if (feed.isStreaming() && feed.spool().waitingBytes() == 0) {
      caughtUpMs = startMs;
    }
    if (feed.isStreaming() && startMs >= nextRoundMs) {
      copyAgain(staleKeys, staleKeys.beginRound(offset));
      // The source spends at most half of its time on these reads.
      nextRoundMs = 2 * MonotonicClock.nowMs() - startMs;
    }
    if (staleKeys.isEmpty()) {
      reachedOffset = offset;
      feed.acknowledge(offset);
    }
    master.onApplied(offset);
  }

  private void copyAgain(StaleKeys staleKeys, List<Key> keys) {
    Map<List<Integer>, List<String>> byDatabaseAndSlot = new LinkedHashMap<>();
    for (Key key : keys) {
      byDatabaseAndSlot
          .computeIfAbsent(
              List.of(key.database(), master.slotOf(key.name())), _ -> new ArrayList<>())
          .add(key.name());
    }
    byDatabaseAndSlot.forEach((place, names) ->
        names.stream()
            .gather(Gatherers.windowFixed(StaleKeys.MAX_KEYS_PER_READ))
            .forEach(batch -> copyAgain(staleKeys, place.getFirst(), batch)));
    writer.drain();
  }

  private void copyAgain(StaleKeys staleKeys, int database, List<String> keys) {
    KeyReader.AtomicRead read = KeyReader.readAtomically(master.client(), database, keys);
    // After a restart or failover of the source, the feed finds out whether the stream continues.
    if (feed.replicationId().equals(read.replicationId())) {
      for (DumpedKey value : read.values()) {
        writer.write(database, value.without(context.modules()));
        staleKeys.onCopied(new Key(database, value.key()), read.offset());
      }
      context.progress().recopiedKeys(keys.size());
    }
  }

  private void resync(String reason, int resyncs) throws MasterFeed.RefusedException {
    if (isStopped) {
      return;
    }
    synchronized (this) {
      if (!mayResync || resyncs == MAX_RESYNCS) {
        throw new ClusterException(reason + "; restart the import");
      }
      reachedOffset = -1;
    }
    context.log().accept(reason + "; starting over with a new snapshot");
    MasterFeed previous = feed;
    previous.close();
    feed =
        MasterFeed.begin(
            master.endpoint(), context.options().spool(), RetryTimer.DEFAULT_TIMEOUT_MS);
    if (!feed.replicationId().equals(previous.replicationId())) {
      // The target may now hold the only copy of data that the source has lost.
      throw new ClusterException(
          master.endpoint()
              + " has restarted or failed over; check its data and restart the import");
    }
    if (context.options().replaces()) {
      context
          .log()
          .accept(
              "warning: with --replace, keys that the source has deleted since the previous"
                  + " snapshot remain on the target");
    } else {
      deleteImportedKeys();
    }
  }

  private void deleteImportedKeys() {
    for (int database : context.target().keyCounts().keySet()) {
      KeyScanner.each(
          context.target(),
          database,
          keys ->
              keys.stream()
                  .filter(master::owns)
                  .forEach(key -> writer.write(database, DumpedKey.missing(key))));
    }
    writer.drain();
  }

  @Override
  public List<Reply> execute(List<byte[][]> commands) {
    return pipeline.execute(commands);
  }

  @Override
  public void executeIdempotent(int database, byte[][] command) {
    writer.executeIdempotent(database, command);
  }

  @Override
  public boolean accepts(byte[][] command) {
    return context.limits().accepts(command);
  }

  /** Waits until the writes in progress are complete, so that no value is left half written. */
  void stop() {
    isStopped = true;
    try {
      thread.join();
    } catch (InterruptedException e) {
      throw ClusterException.interrupted(e);
    }
  }

  @Override
  public void close() {
    isStopped = true;
    feed.close();
    writer.close();
    pipeline.close();
  }
}
