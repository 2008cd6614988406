package io.vedette.cli.restore;

import io.vedette.backup.BackupException;
import io.vedette.backup.BackupManifest;
import io.vedette.backup.StoredBackup;
import io.vedette.backup.schedule.ScheduledBackupName;
import io.vedette.backup.storage.BackupStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The data that a restore writes.
 *
 * @param name identifies the input in messages
 * @param users one {@code user NAME RULE ...} line per user
 * @param settings the database-wide settings, by directive
 * @param isRebuilt whether the files differ from run to run, so that the name identifies the data
 */
public record RestoreInput(
    String name,
    List<RdbSource> files,
    List<String> users,
    Map<String, String> settings,
    boolean isRebuilt) {
  private static final String SCHEDULED = "backups";
  private static final String RDB = ".rdb";

  public RestoreInput(
      String name, List<RdbSource> files, List<String> users, Map<String, String> settings) {
    this(name, files, users, settings, false);
  }

  /**
   * Finds the files at the locations that the operator has given.
   *
   * @param unfinished the name of the input of an interrupted restore. A scheduled destination
   *     yields this backup again, because a newer one may hold the partly restored database.
   * @param skipped the names of the backups that a scheduled destination must not yield
   */
  public static RestoreInput find(
      List<String> locations,
      Optional<String> unfinished,
      Set<String> skipped,
      Consumer<String> log)
      throws IOException, BackupException {
    List<RdbSource> files = new ArrayList<>();
    for (String location : locations) {
      if (isFile(location)) {
        int slash = location.lastIndexOf('/') + 1;
        BackupStorage parent = BackupStorage.at(slash == 0 ? "." : location.substring(0, slash));
        files.add(RdbSource.plain(location, () -> parent.open(location.substring(slash))));
        continue;
      }
      BackupStorage storage = BackupStorage.at(location);
      List<String> names = storage.list();
      boolean isBackup = names.contains(BackupManifest.NAME);
      if (!isBackup && !names.contains(SCHEDULED + "/")) {
        files.addAll(plainFiles(storage, names));
      } else if (locations.size() > 1) {
        throw new BackupException(location + " is a backup and cannot be combined with others");
      } else {
        BackupStorage backup = isBackup ? storage : scheduled(storage, unfinished, skipped);
        return of(StoredBackup.open(backup), log);
      }
    }
    return new RestoreInput(String.join(" ", locations), files, List.of(), Map.of());
  }

  /** Returns the content of a backup, after checking its cut and its attachments. */
  public static RestoreInput of(StoredBackup backup, Consumer<String> log)
      throws IOException, BackupException {
    BackupManifest manifest = backup.manifest();
    String name = backup.storage().toString();
    log.accept(
        "using the backup in "
            + name
            + manifest.cutTime().map(at -> ", taken at " + at).orElse(""));
    if (manifest.cutTime().isEmpty() && manifest.files().size() > 1) {
      log.accept("warning: its files were taken one after another and can split a transaction");
    }
    backup.verifyMetadata();
    List<RdbSource> files =
        manifest.files().stream().map(file -> RdbSource.of(backup, file)).toList();
    return new RestoreInput(name, files, backup.users(), backup.settings());
  }

  static boolean isScheduledDestination(String location) throws IOException {
    List<String> names = isFile(location) ? List.of() : BackupStorage.at(location).list();
    return names.contains(SCHEDULED + "/") && !names.contains(BackupManifest.NAME);
  }

  private static boolean isFile(String location) {
    Path path = Path.of(location);
    return !Files.isDirectory(path) && (Files.isRegularFile(path) || location.endsWith(RDB));
  }

  private static BackupStorage scheduled(
      BackupStorage destination, Optional<String> unfinished, Set<String> skipped)
      throws IOException, BackupException {
    BackupStorage backups = destination.directory(SCHEDULED);
    long nowMs = System.currentTimeMillis();
    List<BackupStorage> candidates =
        backups.list().reversed().stream()
            .filter(name -> ScheduledBackupName.isPast(name, nowMs))
            .map(name -> backups.directory(name.substring(0, name.length() - 1)))
            .sorted(Comparator.comparing(one -> !unfinished.equals(Optional.of(one.toString()))))
            .toList();
    for (BackupStorage candidate : candidates) {
      if (!skipped.contains(candidate.toString())
          && candidate.list().contains(BackupManifest.NAME)) {
        return candidate;
      }
    }
    throw new BackupException(destination + " contains no complete backup");
  }

  private static List<RdbSource> plainFiles(BackupStorage directory, List<String> names)
      throws BackupException {
    if (names.stream().anyMatch(name -> name.matches("shard-\\d+\\.rdb"))) {
      throw new BackupException(
          directory
              + " has no "
              + BackupManifest.NAME
              + ", so the backup is incomplete; to restore its RDB files anyway, name each of them");
    }
    if (names.stream().anyMatch(name -> name.endsWith(".aof") || name.equals("appendonlydir/"))) {
      throw new BackupException(
          directory
              + " holds an append-only file, which can be newer than a snapshot; load it with"
              + " 'vedette server' and back up that server, or name the RDB file itself");
    }
    List<RdbSource> files =
        names.stream()
            .filter(name -> name.endsWith(RDB))
            .map(name -> RdbSource.plain(directory + "/" + name, () -> directory.open(name)))
            .toList();
    if (files.isEmpty()) {
      throw new BackupException("no backup or RDB file found in " + directory);
    }
    return files;
  }
}
