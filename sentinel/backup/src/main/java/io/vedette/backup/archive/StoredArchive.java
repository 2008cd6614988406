package io.vedette.backup.archive;

import io.vedette.backup.BackupException;
import io.vedette.backup.BackupInventory;
import io.vedette.backup.ParallelRequests;
import io.vedette.backup.SiteRecords;
import io.vedette.backup.SnapshotHeader;
import io.vedette.backup.StoredBackup;
import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.backup.archive.catalog.BaseSnapshot;
import io.vedette.backup.archive.catalog.RecoveryCatalog;
import io.vedette.backup.archive.catalog.ShardReplay;
import io.vedette.backup.archive.catalog.StreamRun;
import io.vedette.backup.archive.catalog.Timelines;
import io.vedette.backup.cut.ArchivedConfiguration;
import io.vedette.backup.storage.BackupStorage;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Reads the backups and the archive of a destination, for listings and restores. */
public final class StoredArchive {
  /** Opens an empty file. It may be called again to start over. */
  public interface Output {
    OutputStream open() throws IOException;
  }

  private final BackupStorage destination;
  private final ArchiveFiles files;
  private final StoredCuts cuts;
  private final RecoveryCatalog catalog;

  /** Reads the catalog. */
  public StoredArchive(BackupStorage destination, Set<RecoveryCatalog.Inclusion> included)
      throws IOException {
    this.destination = destination;
    files = new ArchiveFiles(destination);
    cuts = new StoredCuts(files);
    List<StreamRun> runs = new ArrayList<>();
    ParallelRequests.run(
        files.segmentDirectories(),
        ParallelRequests.MAX_FOR_RESTORE,
        hour -> files.segments.runs(hour.path(), hour.history()),
        (_, found) -> runs.addAll(found));
    Timelines timelines = new Timelines(files.branches());
    catalog =
        new RecoveryCatalog(cuts, timelines, files.bases(), runs, files.prunedBeforeMs(), included);
  }

  public RecoveryCatalog catalog() {
    return catalog;
  }

  /** Returns the paths of the logs whose cuts are lost. */
  public List<String> damagedLogs() {
    return cuts.damagedLogs();
  }

  /**
   * Returns the time of the newest cut.
   *
   * @throws BackupException if a damaged log may have had newer ones
   */
  public long latestMs() throws BackupException {
    List<String> newer =
        damagedLogs().stream().filter(log -> ArchiveFiles.timeOf(log) >= cuts.lastCutMs()).toList();
    if (!newer.isEmpty() && catalog.endMs() != 0) {
      throw new BackupException(
          newer.getFirst()
              + " is damaged, so the latest cut is unknown; the readable cuts end at "
              + Instant.ofEpochMilli(catalog.endMs()));
    }
    return catalog.endMs();
  }

  /** Returns the users and settings at a time; empty if an earlier release wrote the archive. */
  public Optional<ArchivedConfiguration> configurationAt(long timeMs) throws IOException {
    Optional<String> path = files.configurationAt(timeMs, SiteRecords.read(destination).primary());
    return path.isEmpty()
        ? Optional.empty()
        : Optional.of(ArchivedConfiguration.read(destination, path.get()));
  }

  /** Returns the scheduled backups, oldest first. */
  public List<BackupInventory.Entry> backups() throws IOException {
    return files.backups.list();
  }

  /** Returns the memory that a shard of a cut used at its last snapshot; 0 if that is unknown. */
  public long memoryBytes(ArchivedCut cut, int shardIndex) throws IOException {
    BaseSnapshot base = catalog.replays(cut, shardIndex).getFirst().base();
    try (InputStream in = files.directory(base.directory()).open(base.file())) {
      return SnapshotHeader.memoryBytes(in);
    } catch (NoSuchFileException _) {
      return 0;
    }
  }

  /**
   * Copies the snapshot and the stream that lead to one shard of a cut, and verifies their
   * checksums. An older snapshot replaces a damaged one.
   */
  public void copy(
      ArchivedCut cut, int shardIndex, Output snapshot, Output stream, Consumer<String> log)
      throws IOException, BackupException {
    for (Iterator<ShardReplay> replays = catalog.replays(cut, shardIndex).iterator(); ; ) {
      ShardReplay replay = replays.next();
      BaseSnapshot base = replay.base();
      try (OutputStream to = snapshot.open()) {
        StoredBackup.open(files.directory(base.directory())).copy(base.file(), to);
      } catch (BackupException e) {
        String problem = base.directory() + " is damaged: " + e.getMessage();
        if (!replays.hasNext()) {
          throw new BackupException(problem);
        }
        log.accept("warning: using an older snapshot, because " + problem);
        continue;
      }
      log.accept(
          String.format(
              Locale.ROOT,
              "%s: replaying %,d bytes on top of %s",
              replay.shard().name(),
              cut.offsets().get(shardIndex) - base.position().offset(),
              base.directory() + base.file()));
      try (OutputStream to = stream.open()) {
        for (ShardReplay.Part part : replay.stream()) {
          files.segments.copy(
              part, ParallelRequests.MAX_FOR_RESTORE * SegmentFiles.MAX_SEGMENT_BYTES, to);
        }
      }
      return;
    }
  }
}
