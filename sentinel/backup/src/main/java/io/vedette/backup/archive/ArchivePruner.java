package io.vedette.backup.archive;

import io.vedette.backup.archive.catalog.ArchiveRetention;
import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.backup.archive.catalog.BaseSnapshot;
import io.vedette.backup.archive.catalog.HistoryBranch;
import io.vedette.backup.archive.catalog.StreamSegment;
import io.vedette.backup.archive.catalog.Timelines;
import io.vedette.backup.storage.BackupStorage;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Deletes the files that {@link ArchiveRetention} releases, one directory at a time. */
final class ArchivePruner {
  private ArchivePruner() {}

  static void prune(BackupStorage destination, long keepFromMs) throws IOException {
    ArchiveFiles files = new ArchiveFiles(destination);
    files.markPrunedBefore(keepFromMs);
    List<HistoryBranch> branches = files.branches();
    List<BaseSnapshot> bases = files.bases();
    ArchiveRetention retention = new ArchiveRetention(keepFromMs, new Timelines(branches), bases);
    Map<String, Long> logEndsMs = new TreeMap<>();
    for (String log : files.logs()) {
      logEndsMs.put(log, ArchiveFiles.timeOf(log));
      for (ArchivedCut cut : files.readLog(log).orElse(List.of())) {
        retention.add(cut);
        logEndsMs.put(log, cut.untilMs());
      }
    }
    // Cuts go first and branches last, so that an interruption leaves no cut that looks valid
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
    pruneSegments(destination, files, retention);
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

  private static void pruneSegments(
      BackupStorage destination, ArchiveFiles files, ArchiveRetention retention)
      throws IOException {
    Set<String> finished = new HashSet<>();
    for (ArchiveFiles.SegmentDirectory hour : files.segmentDirectories()) {
      if (finished.contains(hour.history())) {
        continue;
      }
      long neededFrom = retention.neededFrom(hour.history(), hour.endMs());
      for (StreamSegment segment : files.segments(hour.path(), hour.history())) {
        if (segment.to() <= neededFrom) {
          destination.delete(segment.file());
        } else {
          finished.add(hour.history());
        }
      }
    }
  }
}
