package io.vedette.backup.archive;

import io.vedette.backup.BackupInventory;
import io.vedette.backup.ParallelRequests;
import io.vedette.backup.SiteRecord;
import io.vedette.backup.SiteRecords;
import io.vedette.backup.archive.catalog.ArchiveRetention;
import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.backup.archive.catalog.BaseSnapshot;
import io.vedette.backup.archive.catalog.HistoryBranch;
import io.vedette.backup.archive.catalog.StreamSegment;
import io.vedette.backup.archive.catalog.Timelines;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.backup.storage.StorageFullException;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Deletes the expired files of an archive, one directory at a time. */
public final class ArchivePruner {
  private ArchivePruner() {}

  /**
   * Returns a test for backups on which the archive can be replayed. A backup fails it if a shard
   * was importing slots, or if a failover or a restart has discarded some of its writes.
   */
  public static Predicate<BackupInventory.Entry> baseTest(BackupStorage destination)
      throws IOException {
    Timelines timelines = new Timelines(new ArchiveFiles(destination).branches());
    return backup ->
        ArchiveFiles.basesIn(backup).filter(base -> !timelines.isDiscarded(base.position())).count()
            == backup.intactFiles().size();
  }

  /** Returns the time up to which the archive has cuts; 0 if it has none. */
  public static long endMs(BackupStorage destination) throws IOException {
    return new ArchiveFiles(destination).lastCut().map(ArchivedCut::untilMs).orElse(0L);
  }

  /** Deletes the whole archive, and returns whether it had any data. No archiver may be running. */
  public static boolean deleteAll(BackupStorage destination) throws IOException {
    ArchiveFiles files = new ArchiveFiles(destination);
    int deleted = 0;
    // Delete the cut logs first, so that an interruption leaves no time that looks restorable.
    for (String log : files.logs()) {
      destination.delete(log);
      deleted++;
    }
    for (String configuration : files.timed(ArchiveFiles.CONFIGURATIONS)) {
      destination.delete(configuration);
    }
    for (String base : files.timed(ArchiveFiles.BASES)) {
      deleted += files.deleteBase(base);
    }
    for (ArchiveFiles.SegmentDirectory hour : files.segmentDirectories()) {
      List<StreamSegment> segments = files.segments.list(hour.path(), hour.history());
      files.segments.delete(segments);
      deleted += segments.size();
    }
    return deleted > 0;
  }

  /**
   * Deletes the files that no restore to {@code keepFromMs} or later needs. If a backup started at
   * that time, the first cut after its snapshots is the oldest that stays restorable.
   */
  public static void prune(BackupStorage destination, long keepFromMs) throws IOException {
    ArchiveFiles files = new ArchiveFiles(destination);
    try {
      files.markPrunedBefore(keepFromMs);
    } catch (IOException e) {
      if (!StorageFullException.isCauseOf(e)) {
        throw e;
      }
    }
    deleteExpired(destination, files, keepFromMs);
    // Write the marker again, because a full destination has room for it only after the deletions.
    files.markPrunedBefore(keepFromMs);
  }

  private static void deleteExpired(BackupStorage destination, ArchiveFiles files, long keepFromMs)
      throws IOException {
    List<HistoryBranch> branches = files.branches();
    List<BaseSnapshot> bases = files.bases();
    ArchiveRetention retention = new ArchiveRetention(keepFromMs, new Timelines(branches), bases);
    Map<String, Long> logEndsMs = new TreeMap<>();
    ParallelRequests.run(
        files.logs(),
        ParallelRequests.MAX_IN_BACKGROUND,
        files::readLog,
        (log, cuts) -> {
          logEndsMs.put(log, ArchiveFiles.timeOf(log));
          for (ArchivedCut cut : cuts.orElse(List.of())) {
            retention.add(cut);
            logEndsMs.put(log, cut.untilMs());
          }
        });
    // Delete cuts first and branches last, so that an interruption leaves no cut that looks valid
    // although it has discarded writes.
    for (Map.Entry<String, Long> log : logEndsMs.entrySet()) {
      if (retention.isExpired(log.getValue())) {
        destination.delete(log.getKey());
      }
    }
    for (String path : files.timed(ArchiveFiles.BASES)) {
      long writtenMs = ArchiveFiles.timeOf(path);
      if (retention.isExpired(writtenMs)
          && bases.stream()
              .filter(base -> base.directory().equals(path))
              .map(BaseSnapshot::position)
              .allMatch(at -> at.offset() < retention.neededFrom(at.history(), writtenMs))) {
        files.deleteBase(path);
      }
    }
    pruneSegments(files, retention);
    pruneConfigurations(destination, files, retention);
    for (HistoryBranch branch : branches) {
      // The oldest log that is kept may have cuts from the hours before its oldest needed one.
      if (retention.neededFrom(branch.to(), branch.timeMs()) == Long.MAX_VALUE
          && logEndsMs.entrySet().stream()
              .filter(log -> !retention.isExpired(log.getValue()))
              .allMatch(log -> ArchiveFiles.timeOf(log.getKey()) > branch.timeMs())) {
        destination.delete(ArchiveFiles.pathOf(branch));
      }
    }
  }

  /** Keeps the configuration that applies at the oldest cut, and all later ones. */
  private static void pruneConfigurations(
      BackupStorage destination, ArchiveFiles files, ArchiveRetention retention)
      throws IOException {
    List<String> expired =
        files.timed(ArchiveFiles.CONFIGURATIONS).stream()
            .filter(path -> retention.isExpired(ArchiveFiles.timeOf(path)))
            .toList();
    if (expired.size() > 1) {
      SiteRecord primary = SiteRecords.read(destination).primary();
      Optional<String> kept =
          files.configurationAt(ArchiveFiles.timeOf(expired.getLast()), primary);
      for (String path : expired) {
        if (!kept.equals(Optional.of(path))) {
          destination.delete(path);
        }
      }
    }
  }

  private static void pruneSegments(ArchiveFiles files, ArchiveRetention retention)
      throws IOException {
    Set<String> finished = new HashSet<>();
    for (ArchiveFiles.SegmentDirectory hour : files.segmentDirectories()) {
      if (finished.contains(hour.history())) {
        continue;
      }
      long neededFrom = retention.neededFrom(hour.history(), hour.endMs());
      List<StreamSegment> segments = files.segments.list(hour.path(), hour.history());
      List<StreamSegment> expired =
          segments.stream().filter(one -> one.to() <= neededFrom).toList();
      files.segments.delete(expired);
      if (expired.size() < segments.size()) {
        finished.add(hour.history());
      }
    }
  }
}
