package io.vedette.backup.archive;

import io.vedette.backup.BackupException;
import io.vedette.backup.BackupManifest;
import io.vedette.backup.StoredBackup;
import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.backup.archive.catalog.BaseSnapshot;
import io.vedette.backup.archive.catalog.CutLog;
import io.vedette.backup.archive.catalog.HistoryBranch;
import io.vedette.backup.archive.catalog.StreamPosition;
import io.vedette.backup.archive.catalog.StreamRun;
import io.vedette.backup.archive.catalog.StreamSegment;
import io.vedette.backup.storage.BackupStorage;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * Names, writes and lists the files of an archive. Files with other names are ignored. Thread-safe.
 *
 * <pre>
 * archive/streams/SHARD/HISTORY/HOUR/FROM-TO-CRC32C    stream bytes
 * archive/branches/TIME-FROM-TO-OFFSET                 empty; the name is the record
 * archive/cuts/TIME-WRITER                             a {@link CutLog}
 * archive/bases/TIME-WRITER/                           a backup of one shard
 * archive/pruned/TIME                                  empty; older cuts may have lost their files
 * </pre>
 *
 * <p>Two archivers cannot overwrite each other's data: a name either identifies the content or
 * contains its writer. The hour directories bound the size of a listing.
 */
final class ArchiveFiles {
  /** The segments of one history that were written in one hour. */
  record SegmentDirectory(String path, String history, long endMs) {}

  static final String BACKUPS = "backups/";
  static final String BASES = "archive/bases/";
  private static final String STREAMS = "archive/streams/";
  private static final String BRANCHES = "archive/branches/";
  private static final String PRUNED = "archive/pruned/";
  private static final String CUTS = "archive/cuts/";

  private static final long HOUR_MS = 3_600_000;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final Pattern TIMED = Pattern.compile("(\\d{8}T\\d{6}\\.\\d{3}Z).*");
  private static final Pattern BRANCH = Pattern.compile("[^-]+-(\\w{40})-(\\w{40})-(\\d{1,18})");
  private static final Pattern SEGMENT =
      Pattern.compile("(\\d{1,18})-(\\d{1,18})-(\\p{XDigit}{1,8})");

  private final BackupStorage destination;
  private final String writer = Long.toHexString(ThreadLocalRandom.current().nextLong());

  /** The snapshots of the complete backups, by directory. A manifest never changes. */
  private final Map<String, List<BaseSnapshot>> knownBases = new ConcurrentHashMap<>();

  ArchiveFiles(BackupStorage destination) {
    this.destination = destination;
  }

  BackupStorage directory(String path) {
    return destination.directory(path.substring(0, path.length() - 1));
  }

  /** Returns the time in the last element of a path. */
  static long timeOf(String path) {
    Matcher name = TIMED.matcher(path.substring(path.lastIndexOf('/', path.length() - 2) + 1));
    return name.matches() ? Instant.from(TIME.parse(name.group(1))).toEpochMilli() : -1;
  }

  private static String format(long timeMs) {
    return TIME.format(Instant.ofEpochMilli(timeMs));
  }

  /** Returns the paths of the entries whose names begin with a time, oldest first. */
  List<String> timed(String path) throws IOException {
    return directory(path).list().stream()
        .map(name -> path + name)
        .filter(entry -> timeOf(entry) >= 0)
        .toList();
  }

  void writeSegment(String shard, String history, long from, byte[] bytes, int length)
      throws IOException {
    String hour = format(System.currentTimeMillis() / HOUR_MS * HOUR_MS);
    String name = from + "-" + (from + length) + "-" + Long.toHexString(crc32c(bytes, length));
    try (BackupStorage.Upload upload =
        destination.create(STREAMS + String.join("/", shard, history, hour, name))) {
      upload.write(bytes, 0, length);
      upload.commit();
    }
  }

  byte[] readSegment(StreamSegment segment) throws IOException, BackupException {
    byte[] bytes = destination.read(segment.file());
    if (bytes.length != segment.to() - segment.from()
        || crc32c(bytes, bytes.length) != segment.crc32c()) {
      throw new BackupException(
          segment.file()
              + " is damaged: its checksum does not match; delete the file to list the times that"
              + " can be restored without it");
    }
    return bytes;
  }

  private static long crc32c(byte[] bytes, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, length);
    return crc.getValue();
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

  private List<String> subdirectories(String path) throws IOException {
    return directory(path).list().stream().filter(name -> name.endsWith("/")).toList();
  }

  /** Returns the ranges that the segments of an hour cover. */
  List<StreamRun> runs(SegmentDirectory hour) throws IOException {
    List<StreamRun> runs = new ArrayList<>();
    for (StreamSegment segment : segments(hour.path, hour.history)) {
      long from = segment.from();
      long to = segment.to();
      if (!runs.isEmpty() && from <= runs.getLast().to()) {
        StreamRun previous = runs.removeLast();
        from = previous.from();
        to = Math.max(to, previous.to());
      }
      runs.add(new StreamRun(hour.path, hour.history, from, to));
    }
    return runs;
  }

  /** Returns the segments in a directory, sorted by their first offset. */
  List<StreamSegment> segments(String path, String history) throws IOException {
    List<StreamSegment> segments = new ArrayList<>();
    for (String name : directory(path).list()) {
      Matcher parts = SEGMENT.matcher(name);
      if (parts.matches()) {
        segments.add(
            new StreamSegment(
                path + name,
                history,
                Long.parseLong(parts.group(1)),
                Long.parseLong(parts.group(2)),
                Long.parseLong(parts.group(3), 16)));
      }
    }
    segments.sort(Comparator.comparingLong(StreamSegment::from));
    return segments;
  }

  static String pathOf(HistoryBranch branch) {
    return BRANCHES
        + String.join("-", format(branch.timeMs()), branch.from(), branch.to(), "")
        + branch.sharedBytes();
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
        branches.add(new HistoryBranch(timeOf(path), parts.group(1), parts.group(2), sharedBytes));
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

  List<String> logs() throws IOException {
    return timed(CUTS);
  }

  /** Returns a log's cuts; empty if it is damaged. A log that was just pruned has no cuts. */
  Optional<List<ArchivedCut>> readLog(String path) throws IOException {
    try {
      return CutLog.decode(destination.read(path));
    } catch (NoSuchFileException _) {
      return Optional.of(List.of());
    }
  }

  String newBaseDirectory() {
    return BASES + format(System.currentTimeMillis()) + "-" + writer + "/";
  }

  /** Returns the usable snapshots of the scheduled backups and of the archive itself. */
  List<BaseSnapshot> bases() throws IOException {
    List<String> directories = new ArrayList<>(timed(BASES));
    directories.addAll(timed(BACKUPS));
    knownBases.keySet().retainAll(Set.copyOf(directories));
    List<BaseSnapshot> bases = new ArrayList<>();
    for (String path : directories) {
      if (!knownBases.containsKey(path)) {
        backup(path).ifPresent(backup -> knownBases.put(path, basesIn(path, backup.manifest())));
      }
      bases.addAll(knownBases.getOrDefault(path, List.of()));
    }
    return bases;
  }

  /** Opens a backup; empty if it is incomplete or its manifest is damaged. */
  Optional<StoredBackup> backup(String path) throws IOException {
    try {
      return path.endsWith("/")
          ? Optional.of(StoredBackup.open(directory(path)))
          : Optional.empty();
    } catch (BackupException _) {
      return Optional.empty();
    }
  }

  private static List<BaseSnapshot> basesIn(String path, BackupManifest manifest) {
    return manifest.files().stream()
        .filter(file -> !file.isImporting())
        .map(
            file ->
                new BaseSnapshot(
                    path,
                    file.name(),
                    timeOf(path),
                    new StreamPosition(file.replicationId(), file.streamOffset())))
        .toList();
  }

  /** Deletes the manifest first, so that a partly deleted base is not used. */
  void deleteBase(String path) throws IOException {
    destination.delete(path + BackupManifest.NAME);
    for (String name : directory(path).list()) {
      destination.delete(path + name);
    }
  }
}
