package io.vedette.backup.archive;

import io.vedette.backup.BackupInventory;
import io.vedette.backup.BackupManifest;
import io.vedette.backup.SiteRecord;
import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.backup.archive.catalog.BaseSnapshot;
import io.vedette.backup.archive.catalog.CutLog;
import io.vedette.backup.archive.catalog.HistoryBranch;
import io.vedette.backup.archive.catalog.StreamPosition;
import io.vedette.backup.archive.catalog.StreamRun;
import io.vedette.backup.cut.ArchivedConfiguration;
import io.vedette.backup.storage.BackupStorage;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Names, writes and lists the files of an archive. Files with other names are ignored. Thread-safe.
 *
 * <pre>
 * archive/streams/SHARD/HISTORY/HOUR/FROM-TO-CRC32C.gz stream bytes
 * archive/branches/TIME-FROM-TO-OFFSET                 empty; the name is the record
 * archive/cuts/TIME-WRITER                             a {@link CutLog}
 * archive/bases/TIME-WRITER/                           a backup of one shard
 * archive/configurations/TIME-WRITER                   an {@link ArchivedConfiguration}
 * archive/pruned/TIME                                  empty; older cuts may have lost their files
 * </pre>
 *
 * <p>Two archivers cannot overwrite each other's data: a name either identifies the content or
 * contains its writer. The hour directories bound the size of a listing. After the promotion of a
 * standby, each WRITER and branch ends with {@code -tTERM}.
 */
final class ArchiveFiles {
  /** The segments of one history that were written in one hour. */
  record SegmentDirectory(String path, String history, long endMs) {}

  /** Only this many of the newest logs can still grow. */
  static final int MAX_OPEN_LOGS = 3;

  static final String BASES = "archive/bases/";
  static final String CONFIGURATIONS = "archive/configurations/";
  private static final String STREAMS = "archive/streams/";
  private static final String BRANCHES = "archive/branches/";
  private static final String PRUNED = "archive/pruned/";
  private static final String CUTS = "archive/cuts/";

  private static final long HOUR_MS = 3_600_000;

  private static final Pattern TIMED = Pattern.compile("(\\d{8}T\\d{6}\\.\\d{3}Z).*");
  private static final Pattern BRANCH =
      Pattern.compile("[^-]+-(\\w{40})-(\\w{40})-(\\d{1,18})(-t\\d+)?");
  private static final Pattern TERM = Pattern.compile(".*-t(\\d{1,18})");

  final SegmentFiles segments;
  final BackupInventory backups;
  private final BackupStorage destination;
  private final LongSupplier clockMs;
  private final long term;
  private final String writer;

  ArchiveFiles(BackupStorage destination) {
    this(destination, System::currentTimeMillis);
  }

  ArchiveFiles(BackupStorage destination, LongSupplier clockMs) {
    this(destination, clockMs, 0);
  }

  /** Creates the files that the primary of a term writes. */
  ArchiveFiles(BackupStorage destination, LongSupplier clockMs, long term) {
    this.term = term;
    this.writer = Long.toHexString(ThreadLocalRandom.current().nextLong()) + suffixOf(term);
    this.destination = destination;
    this.clockMs = clockMs;
    this.segments = new SegmentFiles(destination);
    this.backups = new BackupInventory(destination);
  }

  BackupStorage directory(String path) {
    return destination.directory(path);
  }

  /** Returns the time in the last element of a path. */
  static long timeOf(String path) {
    Matcher name = TIMED.matcher(path.substring(path.lastIndexOf('/', path.length() - 2) + 1));
    return name.matches()
        ? Instant.from(BackupInventory.TIME.parse(name.group(1))).toEpochMilli()
        : -1;
  }

  private static String suffixOf(long term) {
    return term == 0 ? "" : "-t" + term;
  }

  /** Returns the term in which a log, a branch or a configuration was written. */
  static long termOf(String path) {
    Matcher name = TERM.matcher(path);
    return name.matches() ? Long.parseLong(name.group(1)) : 0;
  }

  long term() {
    return term;
  }

  private static String format(long timeMs) {
    return BackupInventory.TIME.format(Instant.ofEpochMilli(timeMs));
  }

  /** Returns the paths of the entries whose names begin with a time, oldest first. */
  List<String> timed(String path) throws IOException {
    return timedAfter(path, "");
  }

  private List<String> timedAfter(String path, String start) throws IOException {
    return directory(path).sizesAfter(start).keySet().stream()
        .map(name -> path + name)
        .filter(entry -> timeOf(entry) >= 0)
        .toList();
  }

  void writeSegment(String shard, String history, long from, byte[] bytes, int length)
      throws IOException {
    String hour = format(clockMs.getAsLong() / HOUR_MS * HOUR_MS);
    segments.write(STREAMS + String.join("/", shard, history, hour, ""), from, bytes, length);
  }

  List<SegmentDirectory> segmentDirectories() throws IOException {
    List<SegmentDirectory> found = new ArrayList<>();
    for (String shard : subdirectories(STREAMS)) {
      for (String history : subdirectories(STREAMS + shard)) {
        for (String hour : timed(STREAMS + shard + history)) {
          found.add(new SegmentDirectory(hour, history.replace("/", ""), timeOf(hour) + HOUR_MS));
        }
      }
    }
    return found;
  }

  /** Returns the runs of a history that may end after an offset. It lists few older directories. */
  List<StreamRun> runsAfter(String shard, String history, long offset) throws IOException {
    List<StreamRun> runs = new ArrayList<>();
    for (String hour : timed(STREAMS + shard + "/" + history + "/").reversed()) {
      // An archiver with a slower clock may have continued the stream in the hour before.
      boolean isLast = runs.stream().anyMatch(run -> run.from() <= offset);
      runs.addAll(segments.runs(hour, history));
      if (isLast || runs.stream().anyMatch(run -> run.from() <= offset && offset < run.to())) {
        break;
      }
    }
    return runs;
  }

  private List<String> subdirectories(String path) throws IOException {
    return directory(path).list().stream().filter(name -> name.endsWith("/")).toList();
  }

  static String pathOf(HistoryBranch branch) {
    return BRANCHES
        + String.join("-", format(branch.timeMs()), branch.from(), branch.to(), "")
        + branch.sharedBytes()
        + suffixOf(branch.term());
  }

  void writeBranch(HistoryBranch branch) throws IOException {
    destination.write(pathOf(branch), new byte[0]);
  }

  List<HistoryBranch> branches() throws IOException {
    List<HistoryBranch> branches = new ArrayList<>();
    for (String path : timed(BRANCHES)) {
      Matcher parts = BRANCH.matcher(path);
      if (parts.matches()) {
        long sharedBytes = Long.parseLong(parts.group(3));
        branches.add(
            new HistoryBranch(
                timeOf(path), parts.group(1), parts.group(2), sharedBytes, termOf(path)));
      }
    }
    return branches;
  }

  /** Writes a log, or atomically replaces this writer's shorter version of it. */
  void writeLog(long firstCutMs, byte[] log) throws IOException {
    destination.write(CUTS + format(firstCutMs) + "-" + writer, log);
  }

  /** Returns the time before which pruning may have deleted files; 0 if it has never run. */
  long prunedBeforeMs() throws IOException {
    return timed(PRUNED).stream().mapToLong(ArchiveFiles::timeOf).max().orElse(0);
  }

  void markPrunedBefore(long timeMs) throws IOException {
    if (timeMs > prunedBeforeMs()) {
      List<String> earlier = timed(PRUNED);
      destination.write(PRUNED + format(timeMs), new byte[0]);
      for (String marker : earlier) {
        destination.delete(marker);
      }
    }
  }

  void writeConfiguration(long timeMs, ArchivedConfiguration configuration) throws IOException {
    destination.write(CONFIGURATIONS + format(timeMs) + "-" + writer, configuration.encode());
  }

  /** Returns the path of the configuration that applies at a time in the history of a primary. */
  Optional<String> configurationAt(long timeMs, SiteRecord primary) throws IOException {
    return timed(CONFIGURATIONS).stream()
        .filter(path -> timeOf(path) <= timeMs && primary.includes(termOf(path), timeOf(path)))
        .max(
            Comparator.comparingLong(ArchiveFiles::termOf).thenComparingLong(ArchiveFiles::timeOf));
  }

  List<String> logs() throws IOException {
    return timed(CUTS);
  }

  /** Returns the logs that begin at a time or later. */
  List<String> logsFrom(long timeMs) throws IOException {
    return timedAfter(CUTS, format(timeMs));
  }

  /** Returns a log's cuts; empty if it is damaged. A log that was just pruned has no cuts. */
  Optional<List<ArchivedCut>> readLog(String path) throws IOException {
    try {
      return CutLog.decode(destination.read(path));
    } catch (NoSuchFileException _) {
      return Optional.of(List.of());
    }
  }

  /** With overlapping archivers, the log that began last need not have the last cut. */
  Optional<ArchivedCut> lastCut() throws IOException {
    List<ArchivedCut> ends = new ArrayList<>();
    for (String log : logs().reversed().stream().limit(MAX_OPEN_LOGS).toList()) {
      readLog(log).filter(cuts -> !cuts.isEmpty()).map(List::getLast).ifPresent(ends::add);
    }
    return ends.stream().max(Comparator.comparingLong(ArchivedCut::untilMs));
  }

  String newBaseDirectory() {
    return BASES + format(clockMs.getAsLong()) + "-" + writer + "/";
  }

  /** Returns the usable snapshots of the scheduled backups and of the archive itself. */
  List<BaseSnapshot> bases() throws IOException {
    List<BackupInventory.Entry> entries = new ArrayList<>();
    for (String path : timed(BASES)) {
      if (path.endsWith("/")) {
        entries.add(backups.inspect(path, timeOf(path)));
      }
    }
    entries.addAll(backups.list());
    return entries.stream().flatMap(ArchiveFiles::basesIn).toList();
  }

  static Stream<BaseSnapshot> basesIn(BackupInventory.Entry backup) {
    return backup.intactFiles().stream()
        .filter(file -> !file.isImporting())
        .map(file ->
            new BaseSnapshot(
                backup.path(),
                file.name(),
                backup.startMs(),
                new StreamPosition(file.replicationId(), file.streamOffset())));
  }

  /**
   * Deletes a base snapshot and returns its number of files. The manifest is deleted first, so that
   * a partly deleted base is not used.
   */
  int deleteBase(String path) throws IOException {
    List<String> names = directory(path).list();
    destination.delete(path + BackupManifest.NAME);
    for (String name : names) {
      destination.delete(path + name);
    }
    return names.size();
  }
}
