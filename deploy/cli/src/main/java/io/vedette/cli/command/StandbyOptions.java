package io.vedette.cli.command;

import io.vedette.backup.SiteRecords;
import io.vedette.backup.archive.ArchiveTail;
import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.backup.schedule.BackupSettings;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.cluster.ClusterException;
import io.vedette.runtime.config.InvalidValueException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options with which {@code up} and {@code init} create a standby. */
final class StandbyOptions {
  @Option(
      names = "--standby-of",
      paramLabel = "DESTINATION",
      description =
          "Create a standby that follows the archive in the primary's backup-destination.")
  private String destination;

  @Option(
      names = "--standby-delay",
      paramLabel = "DURATION",
      description = "Keep the standby this far behind, such as 15m or 1h (default: 0).")
  private String delay;

  /** Returns the directives for the sentinels; none for a primary. */
  Map<String, String> directives() {
    Map<String, String> directives = new LinkedHashMap<>();
    if (destination != null) {
      String error =
          destination.isEmpty() ? "must not be empty" : BackupSettings.destinationError(location());
      if (error != null) {
        throw new ClusterException("--standby-of " + error);
      }
      directives.put("standby-of", location());
    }
    if (delay != null) {
      if (destination == null) {
        throw new ClusterException(
            "--standby-delay requires --standby-of; on a running standby, use CONFIG SET backup-standby-delay");
      }
      try {
        BackupSettings.STANDBY_DELAY.parse(List.of(delay), Duration.ZERO);
      } catch (InvalidValueException e) {
        throw new ClusterException("--standby-delay " + e.getMessage(), e);
      }
      directives.put(BackupSettings.STANDBY_DELAY.name(), delay);
    }
    return directives;
  }

  private String location() {
    return destination.contains("://")
        ? destination
        : Path.of(destination).toAbsolutePath().normalize().toString();
  }

  /** Returns the number of shards in the archive; empty for a primary. Fails without an archive. */
  Optional<Integer> archivedShards() {
    if (directives().isEmpty()) {
      return Optional.empty();
    }
    BackupStorage storage = BackupStorage.at(location());
    try {
      ArchivedCut cut =
          new ArchiveTail(storage)
              .newestCut(SiteRecords.read(storage).primary())
              .orElseThrow(() ->
                  new ClusterException(
                      storage
                          + " contains no archive yet; on the primary, set backup-destination to it and backup-archive to yes, and wait for the first backup"));
      return Optional.of(cut.shards().size());
    } catch (IOException e) {
      throw new ClusterException("cannot read " + storage + ": " + e.getMessage(), e);
    }
  }
}
