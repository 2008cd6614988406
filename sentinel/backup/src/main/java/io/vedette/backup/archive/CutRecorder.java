package io.vedette.backup.archive;

import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.backup.archive.catalog.ArchivedFlush;
import io.vedette.backup.archive.catalog.ArchivedShard;
import io.vedette.backup.archive.catalog.CutLog;
import io.vedette.backup.archive.catalog.RecoveryCatalog;
import io.vedette.backup.archive.catalog.StreamPosition;
import io.vedette.backup.cut.ArchivedConfiguration;
import io.vedette.backup.cut.Cut;
import io.vedette.backup.cut.ShardPosition;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Stores the streams up to the cuts that were taken, and then records those cuts. While the
 * database is idle, it only extends the time of the last cut.
 *
 * <p>The current log is replaced as it grows, so a day of cuts needs a few hundred files.
 */
final class CutRecorder {
  private static final String ACTIVITY = "write to the destination";

  private static final int MAX_LOG_BYTES = 32 << 10;

  /** Some stores allow only one write per second to a key. */
  private static final long MIN_REWRITE_INTERVAL_MS = 1_000;

  /** A write that takes this long may include an attempt that the S3 client has abandoned. */
  static final Duration SLOW_WRITE = Duration.ofSeconds(2);

  /** Bounds the memory of the cuts that wait for a slow destination. */
  private static final int MAX_PENDING_POSITIONS = 2_048;

  private static final int MIN_PENDING_CUTS = 8;

  private static final int MAX_PENDING_CONFIGURATIONS = 16;

  private final ArchiveState state;
  private final Deque<Cut> pending = new ConcurrentLinkedDeque<>();
  private final List<ArchivedCut> log = new ArrayList<>();

  /** The changed configurations that are not stored yet, by the time of their first cut. */
  private final NavigableMap<Long, ArchivedConfiguration> configurations =
      new ConcurrentSkipListMap<>();

  /** Confined to the thread that takes cuts; null before its first cut. */
  private ArchivedConfiguration latestConfiguration;

  /**
   * Whether the stored log has all cuts. Its last cut ends at {@code storedUntilMs}, which may be
   * earlier than in memory.
   */
  private boolean isLogStored = true;

  private long storedUntilMs;
  private boolean hasOwnCut;

  /** When the log was last written, and how many of its cuts that file has. */
  private long writtenMs;

  private int writtenCuts;

  /** Whether an abandoned write may still replace the log, which would erase any later cuts. */
  private boolean mayBeReverted;

  /** The time of the first cut with the latest configuration. */
  private volatile long configuredMs;

  /** Continues after the last cut of an earlier archiver, if there is one. */
  CutRecorder(ArchiveState state, Optional<ArchivedCut> last) {
    this.state = state;
    last.ifPresent(log::add);
    storedUntilMs = last.map(ArchivedCut::untilMs).orElse(0L);
  }

  /** Queues the users and settings if they have changed. Call it before {@link #add}. */
  void setConfiguration(long cutMs, ArchivedConfiguration current) {
    if (!current.equals(latestConfiguration)) {
      latestConfiguration = current;
      configuredMs = cutMs;
      configurations.put(cutMs, current);
      if (configurations.size() > MAX_PENDING_CONFIGURATIONS) {
        configurations.pollFirstEntry();
      }
    }
  }

  /** Queues a cut. Any thread may call it, and it never blocks. */
  void add(Cut cut) {
    pending.add(cut);
    if (pending.size() > Math.max(MIN_PENDING_CUTS, MAX_PENDING_POSITIONS / cut.shards().size())) {
      dropClosestCut();
    }
  }

  /**
   * Drops the cut whose neighbors are closest in time. The oldest stays, because a lagging stream
   * reaches it first.
   */
  private void dropClosestCut() {
    List<Cut> cuts = pendingCuts();
    IntStream.range(1, cuts.size() - 1)
        .boxed()
        .min(Comparator.comparingLong(i -> cuts.get(i + 1).timeMs() - cuts.get(i - 1).timeMs()))
        .map(cuts::get)
        .ifPresent(pending::remove);
  }

  /** Returns the cuts that wait for their streams, oldest first. */
  List<Cut> pendingCuts() {
    return List.copyOf(pending);
  }

  void run(Supplier<Duration> interval) throws InterruptedException {
    while (true) {
      long startNs = System.nanoTime();
      try {
        record(System.currentTimeMillis());
        state.health.onSuccess(ACTIVITY);
      } catch (IOException | RuntimeException | OutOfMemoryError e) {
        state.health.onFailure(ACTIVITY, e);
      }
      state.pace.sleep(
          Math.max(0, interval.get().toMillis() - (System.nanoTime() - startNs) / 1_000_000));
    }
  }

  void record(long nowMs) throws IOException, InterruptedException {
    // The log must not grow while it cannot be written.
    storeLog(nowMs);
    List<Cut> cuts = pendingCuts();
    for (Map.Entry<Long, ArchivedConfiguration> changed : configurations.entrySet()) {
      state.files.writeConfiguration(changed.getKey(), changed.getValue());
      configurations.remove(changed.getKey());
    }
    if (!cuts.stream().allMatch(this::isUnchanged)) {
      storeStreams();
    }
    for (Cut cut : cuts) {
      if (append(cut)) {
        hasOwnCut = true;
        // An earlier cut that is still not stored has discarded writes or lies in a gap.
        pending.removeIf(earlier -> earlier.timeMs() <= cut.timeMs());
        stopRemovedShards(cut);
      }
    }
    storeLog(nowMs);
    if (!log.isEmpty() && !cuts.isEmpty() && cuts.getLast().timeMs() < log.getLast().untilMs()) {
      throw new IOException("the archive's last cut is in the future; check the clocks");
    }
  }

  private void storeStreams() throws IOException, InterruptedException {
    List<Callable<Void>> uploads = new ArrayList<>();
    for (ShardFollower follower : state.followers.values()) {
      uploads.add(() -> {
        follower.store();
        return null;
      });
    }
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Void> upload : threads.invokeAll(uploads)) {
        upload.get();
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
    }
  }

  /** Adds a cut to the log; returns false if its streams are not stored. */
  private boolean append(Cut cut) {
    if (!log.isEmpty() && cut.timeMs() <= log.getLast().untilMs()) {
      return false;
    }
    if (isUnchanged(cut)) {
      log.add(log.removeLast().extendedTo(cut.timeMs()));
      return true;
    }
    List<ArchivedShard> shards = new ArrayList<>();
    for (ShardPosition shard : cut.shards()) {
      ShardFollower.Progress stream = progressOf(shard).orElse(null);
      if (stream == null
          || shard.offset() < stream.start()
          || shard.offset() > stream.stored()
          || !state.timelines().contains(stream.history(), positionOf(shard))) {
        return false;
      }
      shards.add(describe(shard, stream));
    }
    log.add(entry(cut, shards));
    isLogStored = false;
    return true;
  }

  private ArchivedCut entry(Cut cut, List<ArchivedShard> shards) {
    List<ArchivedFlush> flushes = new ArrayList<>();
    List<String> gaps = new ArrayList<>();
    for (ShardPosition shard : cut.shards()) {
      ShardFollower follower = state.followers.get(shard.shard());
      flushes.addAll(follower.takeFlushes(positionOf(shard)));
      gaps.add(follower.takeGap());
    }
    gaps.removeIf(String::isEmpty);
    ArchivedCut previous = log.isEmpty() ? null : log.getLast();
    long distanceMs = previous == null ? 0 : cut.timeMs() - previous.untilMs();
    if (gaps.isEmpty() && distanceMs > RecoveryCatalog.MAX_CUT_DISTANCE_MS) {
      state.health.onGap("no cut was recorded for " + distanceMs / 1000 + " s");
    }
    return new ArchivedCut(
        cut.timeMs(),
        cut.timeMs(),
        previous == null ? 0 : previous.timeMs(),
        previous != null && previous.shards().equals(shards) ? previous.shards() : shards,
        cut.shards().stream().map(ShardPosition::offset).toList(),
        flushes,
        String.join(", ", gaps));
  }

  /**
   * Whether only heartbeats lie between the last recorded cut and this one. A newer base snapshot
   * counts as a change, because the older base will be deleted.
   */
  private boolean isUnchanged(Cut cut) {
    if (log.isEmpty() || log.getLast().shards().size() != cut.shards().size()) {
      return false;
    }
    // A promotion keeps only the configurations up to the start of its cut.
    if (log.getLast().timeMs() < configuredMs && configuredMs <= cut.timeMs()) {
      return false;
    }
    for (int i = 0; i < cut.shards().size(); i++) {
      ShardPosition shard = cut.shards().get(i);
      long recorded = log.getLast().offsets().get(i);
      ShardFollower.Progress stream = progressOf(shard).orElse(null);
      if (stream == null
          || !stream.history().equals(shard.replicationId())
          || !describe(shard, stream).equals(log.getLast().shards().get(i))
          || stream.scanned() < shard.offset()
          || (state.pace.maySkipIdleCuts() ? stream.written() : shard.offset()) > recorded
          || state.baseOffsets(stream.history(), stream.start()).higher(recorded) != null) {
        return false;
      }
    }
    return true;
  }

  private Optional<ShardFollower.Progress> progressOf(ShardPosition shard) {
    return Optional.ofNullable(state.followers.get(shard.shard())).flatMap(ShardFollower::progress);
  }

  private static StreamPosition positionOf(ShardPosition shard) {
    return new StreamPosition(shard.replicationId(), shard.offset());
  }

  private static ArchivedShard describe(ShardPosition shard, ShardFollower.Progress stream) {
    return new ArchivedShard(
        shard.shard(),
        shard.replicationId(),
        shard.slots().toString(),
        shard.hidesOtherSlots(),
        stream.start(),
        shard.isRestoring(),
        shard.placement());
  }

  /** A shard that was last seen before a recorded cut has given away its slots. */
  private void stopRemovedShards(Cut recorded) {
    for (String shard : state.followers.keySet()) {
      state.followers.computeIfPresent(
          shard,
          (_, follower) -> {
            if (follower.target().filter(seen -> seen.cutMs() >= recorded.timeMs()).isPresent()) {
              return follower;
            }
            follower.stop();
            return null;
          });
    }
  }

  private void storeLog(long nowMs) throws IOException {
    if (log.isEmpty()) {
      return;
    }
    ArchivedCut last = log.getLast();
    // Each upload creates a version in a versioned bucket, so the upload interval grows while the
    // database is idle.
    long maxDelayMs = state.pace.maySkipIdleCuts() ? Archiver.MAX_UPLOAD_INTERVAL.toMillis() : 0;
    long delayMs = Math.min(storedUntilMs - last.timeMs(), maxDelayMs);
    boolean mayRewrite =
        !state.pace.isSwitchingOver() || nowMs - writtenMs >= MIN_REWRITE_INTERVAL_MS;
    if (!isLogStored && (!mayRewrite || mayBeReverted) && writtenCuts > 0) {
      // The new cuts go into a new log. The first cut gives a log its name.
      log.subList(0, Math.max(1, writtenCuts - 1)).clear();
      mayBeReverted = false;
      writtenCuts = 0;
    }
    if (!isLogStored
        || mayRewrite && last.untilMs() > storedUntilMs && nowMs - storedUntilMs >= delayMs) {
      byte[] bytes = CutLog.encode(log);
      writeLog(bytes);
      isLogStored = true;
      storedUntilMs = last.untilMs();
      writtenMs = nowMs;
      writtenCuts = log.size();
      if (bytes.length > MAX_LOG_BYTES) {
        // The next log starts with the last restore point, whose end time can still advance.
        log.subList(0, log.size() - 1).clear();
        writtenCuts = 0;
      }
    }
    if (hasBases(last)) {
      state.health.onRestorable(last.untilMs(), hasOwnCut);
    }
  }

  private void writeLog(byte[] bytes) throws IOException {
    long startNs = System.nanoTime();
    try {
      state.files.writeLog(log.getFirst().timeMs(), bytes);
    } finally {
      mayBeReverted |= System.nanoTime() - startNs >= SLOW_WRITE.toNanos();
    }
  }

  private boolean hasBases(ArchivedCut cut) {
    for (int i = 0; i < cut.shards().size(); i++) {
      ArchivedShard shard = cut.shards().get(i);
      NavigableSet<Long> bases = state.baseOffsets(shard.history(), shard.streamStart());
      if (bases.floor(cut.offsets().get(i)) == null) {
        return false;
      }
    }
    return true;
  }
}
