package io.vedette.backup.archive;

import io.vedette.backup.BackupException;
import io.vedette.backup.ParallelRequests;
import io.vedette.backup.SiteRecord;
import io.vedette.backup.StoredBackup;
import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.backup.archive.catalog.ArchivedShard;
import io.vedette.backup.archive.catalog.ArchivedStream;
import io.vedette.backup.archive.catalog.BaseSnapshot;
import io.vedette.backup.archive.catalog.ReplayStep;
import io.vedette.backup.archive.catalog.ShardReplay;
import io.vedette.backup.archive.catalog.StreamPosition;
import io.vedette.backup.archive.catalog.StreamRun;
import io.vedette.backup.archive.catalog.Timelines;
import io.vedette.backup.cut.ArchivedConfiguration;
import io.vedette.backup.storage.BackupStorage;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Reads a growing archive for a standby. It reads only the files near the standby's position, so
 * its cost does not depend on the length of the archive.
 */
public final class ArchiveTail {
  /**
   * A cut that a standby can reach.
   *
   * @param steps one for each shard that is not at the cut yet
   */
  public record Plan(ArchivedCut cut, List<ReplayStep> steps) {}

  private static final int MAX_PARALLEL_LISTINGS = 8;

  private final BackupStorage destination;
  private final ArchiveFiles files;
  private final OpenLogs newestLogs;
  private final OpenLogs plannedLogs;
  private final SegmentCursors segments;
  private final Set<BaseSnapshot> damagedBases = ConcurrentHashMap.newKeySet();

  public ArchiveTail(BackupStorage destination) {
    this.destination = destination;
    this.files = new ArchiveFiles(destination);
    this.newestLogs = new OpenLogs(files);
    this.plannedLogs = new OpenLogs(files);
    this.segments = new SegmentCursors(files.segments);
  }

  /** Returns the newest cut in the history of a primary, whether or not it is restorable. */
  public Optional<ArchivedCut> newestCut(SiteRecord primary) throws IOException {
    Optional<ArchivedCut> recent = newestCut(newestLogs.at(Long.MAX_VALUE), primary);
    return recent.isPresent() ? recent : newestCut(files.logs().reversed(), primary);
  }

  private Optional<ArchivedCut> newestCut(List<String> logs, SiteRecord primary)
      throws IOException {
    for (int i = 0; i < logs.size(); i += ArchiveFiles.MAX_OPEN_LOGS) {
      List<ArchivedCut> cuts = readCuts(logs, i, primary);
      if (!cuts.isEmpty()) {
        return Optional.of(cuts.getLast());
      }
    }
    return Optional.empty();
  }

  /**
   * Chooses the newest reachable cut between two times. If there is none, it chooses the first one
   * after them, because a shard cannot go back.
   *
   * @param paths the histories of each shard's data with their end offsets, the current one last. A
   *     missing shard has no data.
   */
  public Optional<Plan> plan(
      Map<String, List<StreamPosition>> paths, long fromMs, long untilMs, SiteRecord primary)
      throws IOException {
    Optional<Plan> recent =
        new Search(paths, primary).newest(plannedLogs.at(untilMs), fromMs, untilMs);
    if (recent.isPresent()) {
      return recent;
    }
    List<String> logs = files.logs();
    int begun = (int) logs.stream().filter(log -> ArchiveFiles.timeOf(log) <= untilMs).count();
    Search search = new Search(paths, primary);
    Optional<Plan> newest = search.newest(logs.subList(0, begun).reversed(), fromMs, untilMs);
    int first = Math.max(0, begun - ArchiveFiles.MAX_OPEN_LOGS);
    return newest.isPresent() ? newest : search.next(logs.subList(first, logs.size()), untilMs);
  }

  /** Returns the cuts of as many logs as can overlap, oldest first. */
  private List<ArchivedCut> readCuts(List<String> logs, int first, SiteRecord primary)
      throws IOException {
    List<ArchivedCut> cuts = new ArrayList<>();
    ParallelRequests.run(
        logs.subList(first, Math.min(logs.size(), first + ArchiveFiles.MAX_OPEN_LOGS)),
        ParallelRequests.MAX_IN_BACKGROUND,
        files::readLog,
        (log, content) ->
            content.orElse(List.of()).stream()
                .filter(cut -> primary.includes(ArchiveFiles.termOf(log), cut.timeMs()))
                .forEach(cuts::add));
    cuts.sort(
        Comparator.comparingLong(ArchivedCut::timeMs).thenComparingLong(ArchivedCut::untilMs));
    return cuts;
  }

  /** One search for a cut. It lists branches, bases and segments after the logs that need them. */
  private final class Search {
    private final Map<String, List<StreamPosition>> paths;
    private final SiteRecord primary;
    private final Map<StreamPosition, ArchivedStream> streams = new ConcurrentHashMap<>();
    private Timelines timelines;
    private List<BaseSnapshot> bases;

    Search(Map<String, List<StreamPosition>> paths, SiteRecord primary) {
      this.paths = paths;
      this.primary = primary;
    }

    Optional<Plan> newest(List<String> newestFirst, long fromMs, long untilMs) throws IOException {
      for (int i = 0; i < newestFirst.size(); i += ArchiveFiles.MAX_OPEN_LOGS) {
        for (ArchivedCut cut : readCuts(newestFirst, i, primary).reversed()) {
          if (cut.timeMs() < fromMs || isPassed(cut)) {
            return Optional.empty();
          }
          Optional<Plan> plan = cut.timeMs() <= untilMs ? planOf(cut) : Optional.empty();
          if (plan.isPresent()) {
            return plan;
          }
        }
      }
      return Optional.empty();
    }

    Optional<Plan> next(List<String> oldestFirst, long afterMs) throws IOException {
      for (int i = 0; i < oldestFirst.size(); i += ArchiveFiles.MAX_OPEN_LOGS) {
        for (ArchivedCut cut : readCuts(oldestFirst, i, primary)) {
          Optional<Plan> plan =
              cut.timeMs() > afterMs && !isPassed(cut) ? planOf(cut) : Optional.empty();
          if (plan.isPresent()) {
            return plan;
          }
        }
      }
      return Optional.empty();
    }

    private List<StreamPosition> pathOf(ArchivedCut cut, int shardIndex) {
      return paths.getOrDefault(cut.shards().get(shardIndex).name(), List.of());
    }

    private List<Integer> shardsNotAt(ArchivedCut cut) {
      return IntStream.range(0, cut.shards().size())
          .filter(
              i -> pathOf(cut, i).isEmpty() || !pathOf(cut, i).getLast().equals(cut.position(i)))
          .boxed()
          .toList();
    }

    /** Whether a shard has later writes of the same history, and none that were discarded. */
    private boolean isPassed(ArchivedCut cut) throws IOException {
      for (int i : shardsNotAt(cut)) {
        long sharedBytes = sharedBytes(cut, i);
        if (sharedBytes > cut.offsets().get(i)
            && sharedBytes == pathOf(cut, i).getLast().offset()) {
          return true;
        }
      }
      return false;
    }

    private long sharedBytes(ArchivedCut cut, int shardIndex) throws IOException {
      return timelines().sharedBytes(cut.position(shardIndex).history(), pathOf(cut, shardIndex));
    }

    private Optional<Plan> planOf(ArchivedCut cut) throws IOException {
      List<Integer> behind = shardsNotAt(cut);
      if (!behind.isEmpty() && timelines().hasDiscardedWrites(cut)) {
        return Optional.empty();
      }
      List<ReplayStep> steps = new ArrayList<>();
      ParallelRequests.run(
          behind,
          MAX_PARALLEL_LISTINGS,
          i -> stepOf(cut, i),
          (_, step) -> step.ifPresent(steps::add));
      return steps.size() == behind.size() ? Optional.of(new Plan(cut, steps)) : Optional.empty();
    }

    private Optional<ReplayStep> stepOf(ArchivedCut cut, int shardIndex) throws IOException {
      ArchivedShard shard = cut.shards().get(shardIndex);
      long to = cut.offsets().get(shardIndex);
      long shared = sharedBytes(cut, shardIndex);
      if (shared != Timelines.UNRELATED && shared == pathOf(cut, shardIndex).getLast().offset()) {
        Optional<List<ShardReplay.Part>> stream = streamOf(shard, shared, to);
        if (stream.isPresent()) {
          return Optional.of(
              new ReplayStep(shard, shared, Optional.empty(), shared, to, stream.get()));
        }
      }
      Map.Entry<Long, BaseSnapshot> base =
          timelines().basesOf(shard.history(), bases()).floorEntry(to);
      if (base == null) {
        return Optional.empty();
      }
      return streamOf(shard, base.getKey(), to)
          .map(stream ->
              new ReplayStep(
                  shard, shared, Optional.of(base.getValue()), base.getKey(), to, stream));
    }

    /** Returns the parts of a shard's stream between two offsets; empty if one is missing. */
    private Optional<List<ShardReplay.Part>> streamOf(ArchivedShard shard, long from, long to)
        throws IOException {
      StreamPosition start = new StreamPosition(shard.history(), from);
      if (!streams.containsKey(start)) {
        Optional<ShardReplay.Part> next = segments.find(shard.history(), from, to);
        if (next.isPresent()) {
          return next.map(List::of);
        }
        List<StreamRun> runs = new ArrayList<>();
        for (Map.Entry<String, Long> related : timelines().family(shard.history()).entrySet()) {
          if (related.getValue() > from) {
            runs.addAll(files.runsAfter(shard.name(), related.getKey(), from));
          }
        }
        runs.sort(Comparator.comparingLong(StreamRun::from));
        streams.put(start, new ArchivedStream(shard.history(), timelines(), List.of(), runs));
      }
      ArchivedStream stream = streams.get(start);
      return stream.reachFrom(from) < to ? Optional.empty() : Optional.of(stream.parts(from, to));
    }

    private synchronized Timelines timelines() throws IOException {
      if (timelines == null) {
        timelines = new Timelines(files.branches());
      }
      return timelines;
    }

    private synchronized List<BaseSnapshot> bases() throws IOException {
      if (bases == null) {
        bases = files.bases().stream().filter(base -> !damagedBases.contains(base)).toList();
      }
      return bases;
    }
  }

  /** Copies a snapshot and verifies it. Later plans avoid a snapshot that proves damaged. */
  public void copy(BaseSnapshot base, OutputStream to) throws IOException {
    try {
      StoredBackup.open(files.directory(base.directory())).copy(base.file(), to);
    } catch (BackupException e) {
      damagedBases.add(base);
      throw new IOException(base.directory() + " is damaged: " + e.getMessage(), e);
    }
  }

  /** Copies the stream of a step, with about one full segment in memory. */
  public void copy(List<ShardReplay.Part> stream, OutputStream to) throws IOException {
    for (ShardReplay.Part part : stream) {
      segments.copy(part, to);
    }
  }

  /** Returns the file with the users and settings that apply at a time, if there is one. */
  public Optional<String> configurationAt(long timeMs, SiteRecord primary) throws IOException {
    return files.configurationAt(timeMs, primary);
  }

  public ArchivedConfiguration readConfiguration(String path) throws IOException {
    return ArchivedConfiguration.read(destination, path);
  }
}
