package io.vedette.cli.command;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.local.ClusterOptions.Setting;
import io.vedette.protocol.slot.KeyPlacement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option with which {@code up} and {@code init} give a new database its placement rules. */
final class InitialPlacementOption {
  @Option(
      names = "--together",
      paramLabel = "RULE",
      description =
          "Keep the keys with this prefix on one shard, such as rq: or, for one group per queue,"
              + " 'bull:*'. Repeatable.")
  private List<String> rules = new ArrayList<>();

  /** Checks the rules against the command's other options; empty if there are no rules. */
  Optional<KeyPlacement> validate(StandbyOptions standby, List<Setting> settings) {
    if (rules.isEmpty()) {
      return Optional.empty();
    }
    if (!standby.directives().isEmpty()) {
      throw new ClusterException(
          "--together conflicts with --standby-of, because a standby follows its primary's rules");
    }
    if (settings.stream().anyMatch(InitialPlacementOption::enablesClusterClients)) {
      throw new ClusterException(
          "--together conflicts with --set cluster-clients=yes, because Redis Cluster clients"
              + " compute slots without the rules");
    }
    try {
      return Optional.of(KeyPlacement.of(rules));
    } catch (IllegalArgumentException e) {
      throw new ClusterException("--together: " + e.getMessage(), e);
    }
  }

  private static boolean enablesClusterClients(Setting setting) {
    return setting.directive().equals("cluster-clients")
        && setting.value().strip().equalsIgnoreCase("yes");
  }
}
