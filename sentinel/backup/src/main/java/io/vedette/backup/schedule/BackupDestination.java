package io.vedette.backup.schedule;

import io.vedette.backup.BackupException;
import io.vedette.backup.BackupInventory;
import io.vedette.backup.BackupManifest;
import io.vedette.backup.OwnerFile;
import io.vedette.backup.storage.BackupStorage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The layout of a destination for scheduled backups. It deletes only files with the names that a
 * backup has, in directories with the names that the schedule gives. Not thread-safe.
 */
final class BackupDestination {
  static final String OWNER = BackupInventory.OWNER;

  private static final String RETENTION = "vedette-retention";
  private static final String BACKUPS = BackupInventory.DIRECTORY;
  private static final String ARCHIVE = "archive/";
  private static final Pattern BACKUP_FILE =
      Pattern.compile(
          "(shard-\\d+\\.rdb|users\\.acl|settings\\.conf|backup\\.manifest)("
              + Pattern.quote(BackupInventory.DAMAGE_SUFFIX)
              + ")?|"
              + Pattern.quote(BackupInventory.PARTIAL_MARK));
  private static final Pattern BACKUP_PATH =
      Pattern.compile("\\d{8}T\\d{6}\\.\\d{3}Z/(" + BACKUP_FILE + ")");

  /**
   * The interval between searches of the archive for unfinished uploads. It is long, because a
   * search visits every file.
   */
  private static final long ARCHIVE_SEARCH_INTERVAL_MS = 6 * 3_600_000;

  private final BackupStorage root;
  private final BackupStorage backups;
  private final OwnerFile owners;

  private long archiveDiscardedBeforeMs;

  BackupDestination(BackupStorage root) {
    this.root = root;
    this.owners = new OwnerFile(root);
    this.backups = root.directory(BACKUPS);
  }

  /**
   * Claims an unused destination, or verifies that it belongs to the database with these sentinels.
   */
  void claim(Set<String> sentinelIds) throws IOException, BackupException {
    List<String> names = root.list();

    if (names.contains(OWNER)) {
      if (!owners.hasAny(sentinelIds)) {
        throw new BackupException(
            root + " holds the backups of another database; choose another backup-destination");
      }
    } else if (hasFiles(names, BACKUPS) || hasFiles(names, ARCHIVE)) {
      throw new BackupException(
          root
              + " contains 'backups' or 'archive' but no file '"
              + OWNER
              + "'; choose another backup-destination");
    }
    owners.add(sentinelIds);
  }

  boolean isOwnedBy(Set<String> sentinelIds) throws IOException {
    return owners.hasAny(sentinelIds);
  }

  private boolean hasFiles(List<String> names, String directory) throws IOException {
    return names.contains(directory) && !root.directory(directory).list().isEmpty();
  }

  /**
   * Fails if the destination is read-only or full, before a snapshot costs the masters anything.
   */
  void probe(long startMs) throws IOException {
    backup(startMs).write("settings.conf", new byte[] {'\n'});
  }

  BackupStorage backup(long startMs) {
    return root.directory(BackupInventory.pathOf(startMs));
  }

  /** Returns empty if an earlier release has used the destination, or the file is damaged. */
  Optional<RetentionGrace> readRetention() throws IOException {
    try {
      return RetentionGrace.decode(new String(root.read(RETENTION), StandardCharsets.UTF_8));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
  }

  void writeRetention(RetentionGrace retention) throws IOException {
    root.write(RETENTION, retention.encode().getBytes(StandardCharsets.UTF_8));
  }

  /** Deletes a backup and returns whether it had any files. */
  boolean delete(long startMs) throws IOException {
    BackupStorage backup = backup(startMs);

    List<String> names = backup.list().stream().filter(BACKUP_FILE.asMatchPredicate()).toList();
    // Delete the manifest first, so that an interruption leaves no backup that looks complete.
    backup.delete(BackupManifest.NAME);
    for (String name : names) {
      backup.delete(name);
    }
    // An overlapping sentinel may have finished this backup in the meantime.
    backup.delete(BackupManifest.NAME);
    return !names.isEmpty();
  }

  /** Discards the unfinished uploads of processes that crashed. */
  void discardUploads(long beforeMs) throws IOException {
    backups.discardUploads(BACKUP_PATH.asMatchPredicate(), beforeMs);
    if (beforeMs - archiveDiscardedBeforeMs >= ARCHIVE_SEARCH_INTERVAL_MS) {
      root.directory(ARCHIVE).discardUploads(_ -> true, beforeMs);
      archiveDiscardedBeforeMs = beforeMs;
    }
  }
}
