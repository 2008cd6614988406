package io.vedette.cli.command;

import io.vedette.backup.BackupException;
import io.vedette.backup.archive.catalog.RecoveryCatalog.Inclusion;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.cli.recovery.PointInTimeRecovery;
import io.vedette.cli.restore.Restore;
import io.vedette.cli.restore.RestoreOptions;
import io.vedette.cli.restore.RestoreOptions.Flag;
import io.vedette.cli.restore.RestoreTarget;
import io.vedette.client.Address;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.option.ClusterSelection;
import io.vedette.runtime.config.ByteStrings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code restore} command. */
@Command(
    name = "restore",
    description = {
      "Restore a backup or RDB files into a running cluster with any number of shards, or into a"
          + " single server.",
      "Verifies the files and checks the target's memory before it changes anything. After an"
          + " interruption, run the same command again."
    })
final class RestoreBackupCommand implements Callable<Integer> {
  @Parameters(
      paramLabel = "BACKUP",
      arity = "1..*",
      description =
          "A backup directory or s3://BUCKET/PREFIX; the destination of scheduled backups, whose"
              + " newest good backup is used; or RDB files and directories of them.")
  private List<String> locations;

  @Option(
      names = "--to",
      paramLabel = "HOST:PORT",
      description = "Restore into this server or proxy (default: the cluster's proxy).")
  private String to;

  @Option(
      names = "--replace",
      description =
          "First delete all keys and functions of the target; with --match, only the keys that"
              + " match.")
  private boolean replaces;

  @Option(
      names = "--match",
      paramLabel = "PATTERN",
      description = "Restore only the keys that match a glob-style pattern, and no functions.")
  private String pattern;

  @Option(names = "--users", description = "Also restore the ACL users and their passwords.")
  private boolean restoresUsers;

  @Option(names = "--settings", description = "Also restore the database-wide settings.")
  private boolean restoresSettings;

  @Option(
      names = "--skip-modules",
      description = "Skip module data and report the number of skipped keys.")
  private boolean skipsModules;

  @Option(
      names = "--skip-memory-check",
      description = "Restore even if the data does not seem to fit, and accept evictions.")
  private boolean skipsMemoryCheck;

  @Option(
      names = "--allow-partial",
      description = "Accept a backup that was taken during an unfinished restore.")
  private boolean allowsPartial;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description =
          "Restore the archive in BACKUP to this time: ISO 8601 (local without an offset), a Unix"
              + " time, or 'latest'. 'backup --list' shows the restorable times.")
  private String until;

  @Option(
      names = "--spool",
      paramLabel = "DIRECTORY",
      description = "With --until: where to keep temporary files (default: the system's).")
  private Path spool;

  @Option(
      names = "--with-lost-writes",
      description = "With --until: also use cuts with writes that a failover or restart discarded.")
  private boolean includesLostWrites;

  @Mixin private ClusterSelection cluster;

  @Override
  public Integer call() {
    Consumer<String> log = System.out::println;
    if (until == null && (spool != null || includesLostWrites)) {
      throw new ClusterException("--spool and --with-lost-writes require --until");
    }
    if (until != null && locations.size() > 1) {
      throw new ClusterException(
          "--until takes one location: the destination of scheduled backups");
    }
    try (Restore restore = new Restore(target(), options(), log)) {
      if (until == null) {
        restore.run(locations);
      } else {
        restoreUntil(restore, log);
      }
      return 0;
    } catch (IOException | BackupException | IllegalArgumentException e) {
      throw new ClusterException(e.getMessage() == null ? e.toString() : e.getMessage(), e);
    }
  }

  private void restoreUntil(Restore restore, Consumer<String> log)
      throws IOException, BackupException {
    // Check the target first, because the replay can take a long time.
    restore.checkTarget();
    BackupStorage destination = BackupStorage.at(locations.getFirst()).withLongRetries(log);
    Path parent = spool == null ? Path.of(System.getProperty("java.io.tmpdir")) : spool;
    Set<Inclusion> included = new HashSet<>();
    if (includesLostWrites) {
      included.add(Inclusion.DISCARDED);
    }
    if (allowsPartial) {
      included.add(Inclusion.PARTIAL);
    }
    try (var recovery = new PointInTimeRecovery(destination, included, parent, log)) {
      restore.run(recovery.rebuild(until, !skipsMemoryCheck));
    }
  }

  private RestoreTarget target() {
    return to == null
        ? RestoreTarget.of(cluster.inventory())
        : RestoreTarget.at(Address.parse(to), cluster.access());
  }

  private RestoreOptions options() {
    Map<Flag, Boolean> given =
        Map.of(
            Flag.REPLACE, replaces,
            Flag.USERS, restoresUsers,
            Flag.SETTINGS, restoresSettings,
            Flag.ALLOW_PARTIAL, allowsPartial,
            Flag.SKIP_MODULES, skipsModules,
            Flag.SKIP_MEMORY_CHECK, skipsMemoryCheck);
    return new RestoreOptions(
        Optional.ofNullable(pattern).map(ByteStrings::encode),
        given.keySet().stream().filter(given::get).collect(Collectors.toSet()));
  }
}
