package io.vedette.backup.schedule;

import io.vedette.backup.BackupException;
import io.vedette.backup.BackupFile;
import io.vedette.backup.BackupManifest;
import io.vedette.backup.StoredBackup;
import io.vedette.backup.schedule.BackupPlan.State;
import io.vedette.backup.storage.BackupStorage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The layout of a destination for scheduled backups. It deletes only files with the names that a
 * backup has, in directories with the names that the schedule gives. Not thread-safe.
 *
 * <p>The owner file lists the IDs of a database's sentinels. They identify the database, because
 * they are random and durable, whereas most databases have the default name.
 */
final class BackupDestination {
  static final String OWNER = "vedette-owner";

  private static final String BACKUPS = "backups/";
  private static final String ARCHIVE = "archive/";
  private static final Pattern BACKUP_FILE =
      Pattern.compile("shard-\\d+\\.rdb|users\\.acl|settings\\.conf|backup\\.manifest");
  private static final Pattern BACKUP_PATH =
      Pattern.compile("\\d{8}T\\d{6}\\.\\d{3}Z/(" + BACKUP_FILE + ")");

  /** A search of the archive for unfinished uploads visits every one of its files. */
  private static final long ARCHIVE_SEARCH_INTERVAL_MS = 6 * 3_600_000;

  private final BackupStorage root;
  private final BackupStorage backups;

  /** Backups that were seen complete, so that a pass needs few requests. */
  private final Map<Long, State> complete = new HashMap<>();

  private long archiveDiscardedBeforeMs;

  BackupDestination(BackupStorage root) {
    this.root = root;
    this.backups = root.directory(BACKUPS);
  }

  /**
   * Claims an unused destination, or verifies that it belongs to the database with these sentinels.
   */
  void claim(Set<String> sentinelIds) throws IOException, BackupException {
    List<String> names = root.list();
    Set<String> owners = new TreeSet<>();
    if (names.contains(OWNER)) {
      owners.addAll(readOwners());
      if (Collections.disjoint(owners, sentinelIds)) {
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
    if (owners.addAll(sentinelIds)) {
      root.write(OWNER, (String.join("\n", owners) + "\n").getBytes(StandardCharsets.UTF_8));
    }
  }

  private List<String> readOwners() throws IOException {
    return new String(root.read(OWNER), StandardCharsets.UTF_8).lines().toList();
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
    return backups.directory(ScheduledBackupName.FORMAT.format(Instant.ofEpochMilli(startMs)));
  }

  List<BackupPlan.Entry> list() throws IOException {
    List<BackupPlan.Entry> entries = new ArrayList<>();
    for (String name : backups.list()) {
      try {
        long startMs = Instant.from(ScheduledBackupName.FORMAT.parse(name)).toEpochMilli();
        State state = complete.containsKey(startMs) ? complete.get(startMs) : inspect(startMs);
        entries.add(new BackupPlan.Entry(startMs, state));
      } catch (DateTimeParseException _) {
        // The schedule did not create it.
      } catch (BackupException _) {
        // The manifest is damaged or from a later release. The backup is neither good nor a
        // leftover.
      }
    }
    complete.clear();
    entries.stream()
        .filter(BackupPlan.Entry::isComplete)
        .forEach(entry -> complete.put(entry.startMs(), entry.state()));
    // The newest one decides the schedule and protects the others, so it is checked every time.
    complete.keySet().stream().max(Long::compare).ifPresent(complete::remove);
    return entries;
  }

  State inspect(long startMs) throws IOException, BackupException {
    List<String> names = backup(startMs).list();
    if (!names.contains(BackupManifest.NAME)) {
      return State.INCOMPLETE;
    }
    BackupManifest manifest = StoredBackup.open(backup(startMs)).manifest();
    if (!manifest.files().stream().allMatch(file -> names.contains(file.name()))
        || !names.containsAll(manifest.attachments().keySet())) {
      return State.DAMAGED;
    }
    boolean isImporting = manifest.files().stream().anyMatch(BackupFile::isImporting);
    return isImporting ? State.IMPORTING : State.COMPLETE;
  }

  /** Deletes a backup and returns whether it had any files. */
  boolean delete(long startMs) throws IOException {
    BackupStorage backup = backup(startMs);
    complete.remove(startMs);
    List<String> names = backup.list().stream().filter(BACKUP_FILE.asMatchPredicate()).toList();
    // The manifest goes first, so that an interruption leaves no backup that looks complete.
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
