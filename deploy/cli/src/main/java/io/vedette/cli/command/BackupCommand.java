package io.vedette.cli.command;

import io.vedette.backup.BackupException;
import io.vedette.backup.BackupFile;
import io.vedette.backup.BackupInventory;
import io.vedette.backup.BackupManifest;
import io.vedette.backup.BackupWriter;
import io.vedette.backup.BackupWriter.Source;
import io.vedette.backup.StoredBackup;
import io.vedette.backup.cut.CutClient;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.cli.recovery.ArchiveListing;
import io.vedette.client.Address;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.option.ClusterSelection;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.ReshardClient;
import io.vedette.cluster.view.ShardView;
import io.vedette.protocol.slot.KeyPlacement;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code backup} command. */
@Command(
    name = "backup",
    description =
        "Back up a cluster or a single server. Writes one RDB file per shard, all of the same"
            + " instant, and a manifest with SHA-256 checksums.")
final class BackupCommand implements Callable<Integer> {
  @Parameters(paramLabel = "BACKUP", description = "Backup directory, or s3://BUCKET/PREFIX.")
  private String location;

  @Option(
      names = "--verify",
      description = "Verify the checksums and the cut of BACKUP instead of creating it.")
  private boolean verify;

  @Option(
      names = "--list",
      description =
          "List the backups, restorable times, gaps and recent flushes in the destination of"
              + " scheduled backups.")
  private boolean lists;

  @Option(
      names = "--from",
      paramLabel = "HOST:PORT",
      description = "Back up a single server (Vedette or Redis) instead of a cluster.")
  private String from;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      defaultValue = "60",
      description = "How long to retry while a shard is unavailable (default: ${DEFAULT-VALUE}).")
  private long timeoutSeconds;

  @Mixin private ClusterSelection cluster;

  @Override
  public Integer call() {
    try {
      BackupStorage storage = BackupStorage.at(location).withLongRetries(System.err::println);
      if (lists) {
        if (verify || from != null) {
          throw new ClusterException("--list cannot be combined with --verify or --from");
        }
        ArchiveListing.lines(storage).forEach(System.out::println);
        return 0;
      }
      if (verify) {
        verify(StoredBackup.open(storage));
        return 0;
      }
      BackupWriter writer = new BackupWriter(storage, BackupCommand::print);
      if (from != null) {
        Source server = new Source(BackupFile.NONE, BackupFile.NONE, Address.parse(from));
        writer.writeEach(List.of(server), cluster.access(), KeyPlacement.DEFAULT);
      } else {
        backUp(cluster.inventory(), writer);
      }
      System.out.println("backed up to " + location);
      return 0;
    } catch (IOException | BackupException | IllegalArgumentException e) {
      throw new ClusterException(e.getMessage() == null ? e.toString() : e.getMessage(), e);
    }
  }

  private static void print(String line) {
    System.out.println("  " + line);
  }

  private void verify(StoredBackup backup) throws IOException, BackupException {
    backup.verify(BackupCommand::print);
    BackupManifest manifest = backup.manifest();
    if (manifest.cutTime().isPresent()) {
      print("all files show the database at " + manifest.cutTime().get());
    } else if (manifest.files().size() > 1) {
      print("warning: the files were taken one after another and can split a transaction");
    }
    if (manifest.placement().hasRules()) {
      print("placement rules: " + manifest.placement());
    }
    if (manifest.isPartial()) {
      print("warning: the backup " + BackupInventory.PARTIAL_PROBLEM);
    }
    System.out.println(
        "the backup in " + location + " is valid: " + manifest.files().size() + " files");
  }

  private void backUp(ClusterInventory inventory, BackupWriter writer)
      throws IOException, BackupException {
    try {
      SentinelSource source = new SentinelSource(inventory);
      writer.writeCut(source, source.settings(), Duration.ofSeconds(timeoutSeconds));
    } catch (CutClient.UnsupportedException e) {
      System.err.println(
          "warning: copying the shards one after another, which can split a transaction: "
              + e.getMessage());
      ClusterView view = ClusterView.look(inventory);
      writer.writeEach(shards(view), inventory.access(), view.placement());
    }
  }

  private static List<Source> shards(ClusterView view) {
    ClusterInventory inventory = view.inventory();
    List<Source> sources = new ArrayList<>();
    List<ShardView> shards = view.shards();
    if (shards.isEmpty()) {
      throw new ClusterException("0 of " + inventory.shards() + " shards have a master");
    }
    if (!new ReshardClient(inventory, line -> {}).topology().moves().isEmpty()) {
      throw new ClusterException(
          "cannot back up during a slot migration, because some keys exist on two shards;"
              + " wait for the reshard to finish, or run 'vedette reshard --cancel'");
    }
    for (ShardView shard : shards) {
      sources.add(
          new Source(
              shard.name(),
              shard.slots().isEmpty() ? BackupFile.NONE : shard.slots(),
              shard.master().address()));
    }
    return sources;
  }
}
