package io.vedette.cli.command;

import io.vedette.cli.backup.Backup;
import io.vedette.cli.backup.Backup.Source;
import io.vedette.cli.backup.BackupException;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.client.Address;
import io.vedette.cluster.option.ClusterSelection;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.ReshardClient;
import io.vedette.cluster.view.ShardView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code backup}. */
@Command(
    name = "backup",
    description =
        "Back up a cluster or a single server. Writes one point-in-time RDB file per"
            + " shard, and a manifest with SHA-256 checksums.",
    mixinStandardHelpOptions = true)
final class BackupCommand implements Callable<Integer> {
  @Parameters(paramLabel = "DIR", description = "Backup directory.")
  private Path directory;

  @Option(
      names = "--verify",
      description = "Verify the backup in DIR against its checksums instead of creating one.")
  private boolean verify;

  @Option(
      names = "--from",
      paramLabel = "HOST:PORT",
      description = "Back up a single server (Vedette or Redis) instead of a cluster.")
  private String from;

  @Mixin private ClusterSelection cluster;

  @Override
  public Integer call() {
    Backup backup = new Backup(directory, line -> System.out.println("  " + line));
    try {
      if (verify) {
        int files = backup.verify().files().size();
        System.out.println("the backup in " + directory + " is valid: " + files + " files");
      } else if (from != null) {
        List<Source> server = List.of(new Source("-", "-", Address.parse(from)));
        backup.make(server, cluster.access());
        System.out.println("backed up to " + directory);
      } else {
        ClusterInventory roster = cluster.inventory();
        backup.make(shards(roster), roster.access());
        System.out.println("backed up to " + directory);
      }
      return 0;
    } catch (IOException | BackupException | IllegalArgumentException e) {
      throw new ClusterException(e.getMessage() == null ? e.toString() : e.getMessage(), e);
    }
  }

  private static List<Source> shards(ClusterInventory roster) {
    List<Source> sources = new ArrayList<>();
    List<ShardView> shards = ClusterView.look(roster).shards();
    if (shards.isEmpty()) {
      throw new ClusterException("0 of " + roster.shards() + " shards have a master");
    }
    if (!new ReshardClient(roster, line -> {}).currentMoves().isEmpty()) {
      throw new ClusterException(
          "cannot back up during a slot migration, because some keys exist on two shards;"
              + " wait for the reshard to finish, or run 'vedette reshard --cancel'");
    }
    for (ShardView shard : shards) {
      sources.add(
          new Source(
              shard.name(),
              shard.slots().isEmpty() ? "-" : shard.slots(),
              shard.master().address()));
    }
    return sources;
  }
}
