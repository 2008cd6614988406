package io.vedette.backup.archive.catalog;

import io.vedette.backup.BackupException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides which times an archive can restore, and from which files. Not thread-safe.
 *
 * <p>A cut is restorable if it has no discarded writes, no restore was unfinished, and each shard
 * has a snapshot and an unbroken stream up to it. Restorable cuts form ranges, which gaps separate.
 */
public final class RecoveryCatalog {
  /** Cuts that are restorable only on request. */
  public enum Inclusion {
    /** Cuts with writes that a failover or a restart discarded. */
    DISCARDED,
    /** Cuts during an unfinished restore. */
    PARTIAL
  }

  /** A period in which every time can be restored. Both ends are included. */
  public record Range(long fromMs, long toMs) {}

  /** A period that cannot be restored. */
  public record Gap(long afterMs, long beforeMs, String reason) {}

  /**
   * One flush of the database, which may have reached several shards.
   *
   * @param timeMs the first cut after it
   * @param lastBeforeMs the latest restorable time before it on all shards
   */
  public record Flush(String command, long timeMs, List<String> shards, long lastBeforeMs) {}

  /** No cuts are taken during a failover. A longer time without one is a gap. */
  public static final long MAX_CUT_DISTANCE_MS = 10_000;

  private static final String NO_CUTS = "no cut was recorded; a shard or the archiver was down";

  /** A flush is recorded with the first cut after it, so the cut before it is a recent one. */
  private static final int MAX_RECENT_CUTS = 1_024;

  private final CutSequence cuts;
  private final Timelines timelines;
  private final List<BaseSnapshot> bases;
  private final List<StreamRun> runs;
  private final long prunedBeforeMs;
  private final boolean includesDiscarded;
  private final boolean includesPartial;
  private final Map<String, ArchivedStream> streams = new HashMap<>();
  private final NavigableMap<Long, ArchivedCut> recent = new TreeMap<>();
  private final List<Range> ranges = new ArrayList<>();
  private final List<Gap> gaps = new ArrayList<>();
  private final List<Flush> flushes = new ArrayList<>();

  /**
   * Builds the catalog.
   *
   * @param prunedBeforeMs older cuts may have lost their snapshots to the retention
   */
  public RecoveryCatalog(
      CutSequence cuts,
      Timelines timelines,
      List<BaseSnapshot> bases,
      List<StreamRun> runs,
      long prunedBeforeMs,
      Set<Inclusion> included)
      throws IOException {
    this.cuts = cuts;
    this.timelines = timelines;
    this.bases = bases;
    this.runs = runs.stream().sorted(Comparator.comparingLong(StreamRun::from)).toList();
    this.prunedBeforeMs = prunedBeforeMs;
    this.includesDiscarded = included.contains(Inclusion.DISCARDED);
    this.includesPartial = included.contains(Inclusion.PARTIAL);
    Classifier classifier = new Classifier();
    cuts.forEach(classifier::add);
    classifier.finish();
  }

  /**
   * Why a cut is not restorable. Lost data always counts as a gap; other reasons count only after
   * {@code MAX_CUT_DISTANCE_MS}.
   */
  private record Obstacle(String reason, boolean isLoss) {}

  /** Builds the ranges, gaps and flushes in one pass over the cuts. */
  private final class Classifier {
    private final Set<ArchivedFlush> seenFlushes = new HashSet<>();

    /** The obstacle since the last restorable cut; null if there is none. */
    private Obstacle obstacle;

    private long obstacleSinceMs;
    private long firstMs;
    private long previousMs;
    private long endMs;

    void add(ArchivedCut cut) {
      firstMs = firstMs == 0 ? cut.timeMs() : firstMs;
      cut.flushes().stream().filter(seenFlushes::add).forEach(flush -> addFlush(flush, cut));
      if (cut.previousMs() > previousMs) {
        obstacle = worse(obstacle, new Obstacle("a log of cuts is missing or damaged", true));
      }
      if (!cut.gap().isEmpty() && cut.timeMs() > previousMs) {
        obstacle = worse(obstacle, new Obstacle(cut.gap(), true));
      }
      Optional<Obstacle> own = obstacleOf(cut);
      if (own.isPresent()) {
        obstacleSinceMs = obstacle == null ? cut.timeMs() : obstacleSinceMs;
        obstacle = worse(obstacle, own.get());
      } else {
        addRestorable(cut, isObstacleBrief(cut) ? null : obstacle);
        obstacle = null;
      }
      previousMs = cut.timeMs();
      endMs = Math.max(endMs, cut.untilMs());
    }

    /** Whether most of the time before this cut has no cuts, rather than a passing obstacle. */
    private boolean isObstacleBrief(ArchivedCut cut) {
      return obstacle != null
          && !obstacle.isLoss
          && !ranges.isEmpty()
          && 2 * (endMs - obstacleSinceMs) < cut.timeMs() - ranges.getLast().toMs;
    }

    void finish() {
      if (obstacle != null && ranges.isEmpty()) {
        gaps.add(new Gap(firstMs, endMs, obstacle.reason));
      } else if (obstacle != null && isGap(obstacle, endMs)) {
        gaps.add(new Gap(ranges.getLast().toMs, endMs, obstacle.reason));
      }
    }
  }

  private static Obstacle worse(Obstacle earlier, Obstacle later) {
    return earlier == null || later.isLoss && !earlier.isLoss ? later : earlier;
  }

  private boolean isGap(Obstacle obstacle, long nextMs) {
    long distanceMs = nextMs - ranges.getLast().toMs;
    return distanceMs > (obstacle != null && obstacle.isLoss ? 0 : MAX_CUT_DISTANCE_MS);
  }

  private void addRestorable(ArchivedCut cut, Obstacle obstacle) {
    recent.put(cut.timeMs(), cut);
    if (recent.size() > MAX_RECENT_CUTS) {
      recent.pollFirstEntry();
    }
    if (ranges.isEmpty() || isGap(obstacle, cut.timeMs())) {
      if (!ranges.isEmpty()) {
        String reason = obstacle == null ? NO_CUTS : obstacle.reason;
        gaps.add(new Gap(ranges.getLast().toMs, cut.timeMs(), reason));
      }
      ranges.add(new Range(cut.timeMs(), cut.untilMs()));
    } else {
      Range last = ranges.removeLast();
      ranges.add(new Range(last.fromMs, Math.max(last.toMs, cut.untilMs())));
    }
  }

  private Optional<Obstacle> obstacleOf(ArchivedCut cut) {
    if (!includesDiscarded && timelines.hasDiscardedWrites(cut)) {
      return Optional.of(
          new Obstacle("a failover or restart discarded writes of this time", false));
    }
    if (!includesPartial && cut.shards().stream().anyMatch(ArchivedShard::isRestoring)) {
      return Optional.of(new Obstacle("a restore was unfinished (see --allow-partial)", true));
    }
    Obstacle obstacle = null;
    for (int i = 0; i < cut.shards().size(); i++) {
      ArchivedShard shard = cut.shards().get(i);
      long offset = cut.offsets().get(i);
      ArchivedStream stream = streamOf(shard);
      Optional<Long> reach =
          stream.baseFor(offset).map(b -> stream.reachFrom(b.position().offset()));
      if (reach.isEmpty()) {
        // A new shard's first snapshot starts just after its first cut.
        boolean isLoss = cut.timeMs() < prunedBeforeMs || stream.baseFor(Long.MAX_VALUE).isEmpty();
        obstacle = worse(obstacle, new Obstacle(shard.name() + " has no base snapshot", isLoss));
      } else if (reach.get() < offset) {
        String reason = "the stream of " + shard.name() + " is missing from offset " + reach.get();
        obstacle = worse(obstacle, new Obstacle(reason, true));
      }
    }
    return Optional.ofNullable(obstacle);
  }

  private ArchivedStream streamOf(ArchivedShard shard) {
    return streams.computeIfAbsent(
        shard.history(), history -> new ArchivedStream(history, timelines, bases, runs));
  }

  /** A flush that is sent to each shard separately can fall on both sides of a cut. */
  private void addFlush(ArchivedFlush flush, ArchivedCut cut) {
    if (ranges.isEmpty() || !includesDiscarded && timelines.isDiscarded(flush.position())) {
      return;
    }
    // A removed shard flushes itself. A client's flush reaches a shard that owns slots.
    if (!cut.hasSlotsAt(flush.shard())
        || !recent.lastEntry().getValue().hasSlotsAt(flush.shard())) {
      return;
    }
    Flush last = flushes.isEmpty() ? null : flushes.getLast();
    if (last != null
        && last.command.equals(flush.command())
        && (last.timeMs == cut.timeMs()
            || last.timeMs == cut.previousMs() && !last.shards.contains(flush.shard()))) {
      List<String> shards =
          Stream.concat(last.shards.stream(), Stream.of(flush.shard()))
              .distinct()
              .sorted()
              .toList();
      flushes.set(
          flushes.size() - 1, new Flush(last.command, last.timeMs, shards, last.lastBeforeMs));
    } else {
      long lastBeforeMs = lastTimeBeforeFlush(flush, cut);
      if (lastBeforeMs != 0) {
        flushes.add(new Flush(flush.command(), cut.timeMs(), List.of(flush.shard()), lastBeforeMs));
      }
    }
  }

  /** Compares positions, because a cut of another archiver can already contain the flush. */
  private long lastTimeBeforeFlush(ArchivedFlush flush, ArchivedCut flushed) {
    StreamPosition at = flush.position();
    long limitMs = flushed.timeMs() - 1;
    for (ArchivedCut cut : recent.descendingMap().values()) {
      if (cut.positions().stream()
          .noneMatch(p -> p.offset() >= at.offset() && timelines.contains(p.history(), at))) {
        return Math.min(cut.untilMs(), limitMs);
      }
      limitMs = cut.timeMs() - 1;
    }
    return 0;
  }

  /** Returns the restorable periods, oldest first. */
  public List<Range> ranges() {
    return List.copyOf(ranges);
  }

  public List<Gap> gaps() {
    return List.copyOf(gaps);
  }

  /** Returns the flushes that have a restorable time before them, oldest first. */
  public List<Flush> flushes() {
    return List.copyOf(flushes);
  }

  /** Returns the end of the archive, whether or not it is restorable; 0 if it has no cuts. */
  public long endMs() {
    return Math.max(
        ranges.isEmpty() ? 0 : ranges.getLast().toMs, gaps.isEmpty() ? 0 : gaps.getLast().beforeMs);
  }

  /**
   * Returns the last restorable cut at or before a time.
   *
   * @throws BackupException if the time is in a gap or outside the archive
   */
  public ArchivedCut cutAt(long timeMs) throws IOException, BackupException {
    if (ranges.stream().anyMatch(range -> range.fromMs <= timeMs && timeMs <= range.toMs)) {
      return cuts.last(timeMs, cut -> obstacleOf(cut).isEmpty()).orElseThrow();
    }
    if (ranges.isEmpty()) {
      throw new BackupException(
          "the archive has no restorable time"
              + (gaps.isEmpty() ? "" : ": " + gaps.getFirst().reason));
    }
    String problem =
        gaps.stream()
            .filter(gap -> gap.afterMs < timeMs && timeMs <= gap.beforeMs)
            .map(gap -> " is in a gap of the archive (" + gap.reason + ")")
            .findFirst()
            .orElse(" is outside the archive");
    List<String> nearest = new ArrayList<>();
    ranges.reversed().stream()
        .filter(range -> range.toMs < timeMs)
        .findFirst()
        .ifPresent(range -> nearest.add("the last restorable time before it is " + at(range.toMs)));
    ranges.stream()
        .map(Range::fromMs)
        .filter(fromMs -> fromMs > timeMs)
        .findFirst()
        .ifPresent(nextMs -> nearest.add("the first restorable time after it is " + at(nextMs)));
    throw new BackupException(at(timeMs) + problem + "; " + String.join("; ", nearest));
  }

  private static Instant at(long timeMs) {
    return Instant.ofEpochMilli(timeMs);
  }

  /** Returns the ways to rebuild one shard of a cut from {@link #cutAt}, the shortest first. */
  public List<ShardReplay> replays(ArchivedCut cut, int shardIndex) {
    ArchivedShard shard = cut.shards().get(shardIndex);
    long offset = cut.offsets().get(shardIndex);
    ArchivedStream stream = streamOf(shard);
    return bases.reversed().stream()
        .filter(base -> timelines.contains(shard.history(), base.position()))
        .filter(base ->
            base.position().offset() <= offset
                && stream.reachFrom(base.position().offset()) >= offset)
        .sorted(Comparator.comparingLong(base -> -base.position().offset()))
        .map(base -> new ShardReplay(shard, base, stream.parts(base.position().offset(), offset)))
        .toList();
  }
}
