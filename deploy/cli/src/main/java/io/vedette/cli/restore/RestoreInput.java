package io.vedette.cli.restore;

import io.vedette.backup.BackupException;
import io.vedette.backup.BackupInventory;
import io.vedette.backup.BackupManifest;
import io.vedette.backup.StoredBackup;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.protocol.slot.KeyPlacement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

  private static final String RDB = ".rdb";

  public RestoreInput(
      String name, List<RdbSource> files, List<String> users, Map<String, String> settings) {
    this(name, files, users, settings, false);
  }

  /**
   * Finds the files of one backup, or the RDB files, at the locations that the operator has given.
   */
  public static RestoreInput find(List<String> locations, Consumer<String> log)
      throws IOException, BackupException {
    List<RdbSource> files = new ArrayList<>();
    for (String location : locations) {
      if (isFile(location)) {
        int slash = location.lastIndexOf('/') + 1;
        BackupStorage parent =
            BackupStorage.at(slash == 0 ? "." : location.substring(0, slash)).withLongRetries(log);
        files.add(RdbSource.plain(location, () -> parent.open(location.substring(slash))));
        continue;
      }
      BackupStorage storage = BackupStorage.at(location).withLongRetries(log);
      List<String> names = storage.list();
      boolean isBackup = names.contains(BackupManifest.NAME);
      if (!isBackup && !names.contains(BackupInventory.DIRECTORY)) {
        files.addAll(plainFiles(storage, names));
      } else if (locations.size() > 1) {
        throw new BackupException(location + " is a backup and cannot be combined with others");
      } else {
        return of(StoredBackup.open(storage), log);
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

  /** Returns the placement that the files were written under, as far as it is recorded. */
  KeyPlacement placement() {
    return files.isEmpty() ? KeyPlacement.DEFAULT : files.getFirst().placement();
  }

  /** Returns the destination of scheduled backups, if the locations are just that. */
  static Optional<BackupStorage> scheduledDestination(List<String> locations, Consumer<String> log)
      throws IOException {
    if (locations.size() > 1 || isFile(locations.getFirst())) {
      return Optional.empty();
    }
    BackupStorage storage = BackupStorage.at(locations.getFirst()).withLongRetries(log);
    List<String> names = storage.list();
    return Optional.of(storage)
        .filter(
            _ -> names.contains(BackupInventory.DIRECTORY) && !names.contains(BackupManifest.NAME));
  }

  private static boolean isFile(String location) {
    Path path = Path.of(location);
    return !Files.isDirectory(path) && (Files.isRegularFile(path) || location.endsWith(RDB));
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
