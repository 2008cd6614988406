package io.vedette.backup.archive;

import io.vedette.backup.SiteRecords;
import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.backup.archive.catalog.ArchivedShard;
import io.vedette.backup.archive.catalog.StreamPosition;
import io.vedette.backup.cut.Cut;
import io.vedette.backup.cut.CutClient;
import io.vedette.backup.cut.ShardPosition;
import io.vedette.backup.cut.SourceCluster;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.client.Address;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Archives a cluster continuously for point-in-time recovery.
 *
 * <p>The calling thread takes cuts and never waits for the destination. Virtual threads do the
 * rest: a {@link ShardFollower} per shard copies its stream, the {@link CutRecorder} records the
 * cuts whose streams are stored, the {@link BaseKeeper} stores missing snapshots, and the {@link
 * SegmentMerger} merges old segments.
 */
public final class Archiver {
  /**
   * The archiver's state for monitoring.
   *
   * @param lastCutMs the time up to which all writes are restorable; 0 if there is none
   * @param gaps how often this archiver has lost a shard's stream or found a period without cuts
   * @param error a failure that persists; empty if there is none
   */
  public record Status(long lastCutMs, long gaps, String error) {}

  private interface Task {
    void run() throws InterruptedException;
  }

  /** The longest time for which an archiver keeps a cut in memory, unless the destination fails. */
  public static final Duration MAX_UPLOAD_INTERVAL = Duration.ofMinutes(1);

  private static final String OPENING = "open the archive";
  private static final String CUTTING = "take a cut";
  private static final long CUT_INTERVAL_MS = 500;
  private static final long IDLE_CUT_INTERVAL_NS = 4_000_000_000L;
  private static final long CUT_RETRY_MS = 200;
  private static final long READ_RETRY_MS = 1_000;

  private final SourceCluster cluster;
  private final BackupStorage destination;
  private final ArchiveFiles files;
  private final long termStartMs;
  private final ArchiveHealth health;
  private final Supplier<Duration> interval;
  private final ArchivePace pace = new ArchivePace();

  /**
   * Creates an archiver, which can run once.
   *
   * @param interval supplies the time between two uploads
   * @param log called by several threads
   */
  public Archiver(
      SourceCluster cluster,
      BackupStorage destination,
      Supplier<Duration> interval,
      Consumer<String> log) {
    this.interval = interval;
    this.cluster = cluster;
    this.destination = destination;
    this.files = new ArchiveFiles(destination, System::currentTimeMillis, cluster.term());
    this.termStartMs = cluster.termStartMs();
    this.health = new ArchiveHealth(log);
  }

  /** Returns whether a write has found the destination full since the last call. Thread-safe. */
  public boolean takeFull() {
    return health.takeFull();
  }

  /**
   * Returns the time of the last restorable cut if this archiver took it; otherwise 0. The time of
   * an earlier archiver's cut comes from another clock. Thread-safe.
   */
  public long ownCutMs() {
    return health.ownCutMs();
  }

  public ArchivePace pace() {
    return pace;
  }

  /** Thread-safe. */
  public Status status() {
    return health.status();
  }

  /** Archives until the thread is interrupted, and retries after every failure. */
  public void run() {
    try {
      while (true) {
        try {
          SiteRecords.recordPrimary(destination, files.term(), cluster.databaseId(), termStartMs);
          Optional<ArchivedCut> last = files.lastCut();
          ArchiveState state = new ArchiveState(files, health, cluster::access, pace);
          health.onSuccess(OPENING);
          archive(state, last);
        } catch (IOException | RuntimeException e) {
          health.onFailure(OPENING, e);
          Thread.sleep(READ_RETRY_MS);
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void archive(ArchiveState state, Optional<ArchivedCut> last) throws InterruptedException {
    last.ifPresent(cut -> resume(state, cut));
    CutRecorder recorder = new CutRecorder(state, last);
    List<Thread> threads =
        List.of(
            start("archive-cuts", () -> recorder.run(interval)),
            start("archive-merge", new SegmentMerger(files, health)::run),
            start("archive-bases", new BaseKeeper(state)::run));
    try (CutClient cuts = new CutClient(cluster)) {
      takeCuts(cuts, state, recorder);
    } finally {
      threads.forEach(Thread::interrupt);
      state.followers.values().forEach(ShardFollower::stop);
    }
  }

  private static void resume(ArchiveState state, ArchivedCut cut) {
    for (int i = 0; i < cut.shards().size(); i++) {
      ArchivedShard shard = cut.shards().get(i);
      ShardFollower follower = new ShardFollower(shard.name(), state);
      follower.resume(shard, cut.offsets().get(i));
      state.followers.put(shard.name(), follower);
    }
  }

  private static Thread start(String name, Task task) {
    return Thread.ofVirtual()
        .name(name)
        .start(() -> {
          try {
            task.run();
          } catch (InterruptedException _) {
            // Stopped.
          }
        });
  }

  private void takeCuts(CutClient cuts, ArchiveState state, CutRecorder recorder)
      throws InterruptedException {
    while (true) {
      try {
        Cut cut = cuts.take();
        cut.shards().forEach(shard -> follow(state, shard, cuts.masterOf(shard.shard()), cut));
        // A standby cannot undo a write, so it must not see one that a failover may discard.
        cuts.awaitConfirmation(cut);
        cluster
            .configuration()
            .ifPresent(current -> recorder.setConfiguration(cut.timeMs(), current));
        recorder.add(cut);
        health.onSuccess(CUTTING);
      } catch (IOException | RuntimeException e) {
        health.onFailure(CUTTING, e);
        cuts.reportedMasters().forEach((shard, master) -> followKnown(state, shard, master));
        long retryMs = Math.max(CUT_RETRY_MS, cuts.cooldownMs());
        // The next attempt looks up the masters again.
        cuts.close();
        pace.sleep(retryMs);
        continue;
      }
      long takenNs = System.nanoTime();
      pace.sleep(Math.max(CUT_INTERVAL_MS, cuts.cooldownMs()));
      while (System.nanoTime() - takenNs < IDLE_CUT_INTERVAL_NS
          && pace.maySkipIdleCuts()
          && status().lastCutMs() != 0
          && state.followers.values().stream().allMatch(ShardFollower::isIdle)) {
        pace.sleep(CUT_INTERVAL_MS);
      }
    }
  }

  /** A failover must be recorded even while another shard prevents cuts. */
  private static void followKnown(ArchiveState state, ShardPosition shard, Address master) {
    StreamPosition position = new StreamPosition(shard.replicationId(), shard.offset());
    state.followers.computeIfPresent(
        shard.shard(),
        (_, follower) -> {
          follower.follow(new ShardFollower.Target(master, position, System.currentTimeMillis()));
          return follower;
        });
  }

  /**
   * Starts or updates a shard's follower atomically, because the {@code CutRecorder} removes the
   * followers of shards that it considers removed.
   */
  private static void follow(ArchiveState state, ShardPosition shard, Address master, Cut cut) {
    StreamPosition position = new StreamPosition(shard.replicationId(), shard.offset());
    state.followers.compute(
        shard.shard(),
        (name, known) -> {
          ShardFollower follower = known == null ? new ShardFollower(name, state) : known;
          follower.follow(new ShardFollower.Target(master, position, cut.timeMs()));
          return follower;
        });
  }
}
