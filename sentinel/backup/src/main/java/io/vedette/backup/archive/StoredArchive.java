package io.vedette.backup.archive;

import io.vedette.backup.BackupException;
import io.vedette.backup.Sha256;
import io.vedette.backup.StoredBackup;
import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.backup.archive.catalog.BaseSnapshot;
import io.vedette.backup.archive.catalog.RecoveryCatalog;
import io.vedette.backup.archive.catalog.ShardReplay;
import io.vedette.backup.archive.catalog.StreamRun;
import io.vedette.backup.archive.catalog.StreamSegment;
import io.vedette.backup.archive.catalog.Timelines;
import io.vedette.backup.storage.BackupStorage;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads the backups and the archive of a destination, for listings and restores. */
public final class StoredArchive {
  private final ArchiveFiles files;
  private final List<String> damagedLogs = new ArrayList<>();
  private final RecoveryCatalog catalog;
  private final long lastCutMs;

  /**
   * Reads the catalog. The cuts are read first, so an archiver that is running has already stored
   * everything that they need.
   *
   * @param includesDiscarded whether cuts with writes that a failover discarded are restorable
   */
  public StoredArchive(BackupStorage destination, boolean includesDiscarded) throws IOException {
    files = new ArchiveFiles(destination);
    List<ArchivedCut> cuts = new ArrayList<>();
    for (String log : files.logs()) {
      files.readLog(log).ifPresentOrElse(cuts::addAll, () -> damagedLogs.add(log));
    }
    lastCutMs = cuts.stream().mapToLong(ArchivedCut::timeMs).max().orElse(0);
    List<StreamRun> runs = new ArrayList<>();
    for (ArchiveFiles.SegmentDirectory hour : files.segmentDirectories()) {
      runs.addAll(files.runs(hour));
    }
    Timelines timelines = new Timelines(files.branches());
    catalog =
        new RecoveryCatalog(
            cuts, timelines, files.bases(), runs, files.prunedBeforeMs(), includesDiscarded);
  }

  public RecoveryCatalog catalog() {
    return catalog;
  }

  /** Returns the paths of the logs whose cuts are lost. */
  public List<String> damagedLogs() {
    return List.copyOf(damagedLogs);
  }

  /**
   * Returns the time of the newest cut.
   *
   * @throws BackupException if a damaged log may have had newer ones
   */
  public long latestMs() throws BackupException {
    List<String> newer =
        damagedLogs.stream().filter(log -> ArchiveFiles.timeOf(log) >= lastCutMs).toList();
    if (!newer.isEmpty() && catalog.endMs() != 0) {
      throw new BackupException(
          newer.getFirst()
              + " is damaged, so the latest cut is unknown; the readable cuts end at "
              + Instant.ofEpochMilli(catalog.endMs()));
    }
    return catalog.endMs();
  }

  /** Returns the complete scheduled backups by path, oldest first. */
  public Map<String, StoredBackup> backups() throws IOException {
    Map<String, StoredBackup> backups = new TreeMap<>();
    for (String path : files.timed(ArchiveFiles.BACKUPS)) {
      files.backup(path).ifPresent(backup -> backups.put(path, backup));
    }
    return backups;
  }

  /** Copies a snapshot, and verifies its checksum. */
  public void copyBase(BaseSnapshot base, OutputStream to) throws IOException, BackupException {
    String path = base.directory() + base.file();
    StoredBackup backup = StoredBackup.open(files.directory(base.directory()));
    MessageDigest digest = Sha256.begin();
    try (InputStream in = new DigestInputStream(backup.storage().open(base.file()), digest)) {
      in.transferTo(to);
    } catch (NoSuchFileException _) {
      throw new BackupException(path + " is missing");
    }
    String sha256 = Sha256.end(digest);
    if (backup.manifest().files().stream()
        .noneMatch(file -> file.name().equals(base.file()) && file.sha256().equals(sha256))) {
      throw new BackupException(path + " is damaged: its checksum does not match the manifest");
    }
  }

  /** Copies a stream, and verifies the checksum of each segment. */
  public void copyStream(List<ShardReplay.Part> stream, OutputStream to)
      throws IOException, BackupException {
    for (ShardReplay.Part part : stream) {
      StreamRun run = part.run();
      long offset = part.from();
      for (StreamSegment segment : files.segments(run.directory(), run.history())) {
        long end = Math.min(segment.to(), part.to());
        if (segment.from() <= offset && offset < end) {
          int skipped = (int) (offset - segment.from());
          to.write(files.readSegment(segment), skipped, (int) (end - offset));
          offset = end;
        }
      }
      if (offset < part.to()) {
        throw new BackupException(
            "the segment at offset " + offset + " was deleted from " + run.directory());
      }
    }
  }
}
