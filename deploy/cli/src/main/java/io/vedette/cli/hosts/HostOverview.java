package io.vedette.cli.hosts;

import io.vedette.client.Address;
import io.vedette.cluster.DatabaseName;
import io.vedette.cluster.local.DurabilityPreset;
import io.vedette.cluster.text.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Summarizes a {@link HostPlan} for the operator: tolerated failures, open ports and next steps.
 */
final class HostOverview {
  private HostOverview() {}

  static String of(HostPlan plan) {
    return summary(plan) + "\n" + ports(plan) + "\n" + next(plan);
  }

  private static String summary(HostPlan plan) {
    int hosts = plan.hosts().size();
    StringBuilder out = new StringBuilder();
    out.append(
        String.format(
            Locale.ROOT,
            "%d hosts, %d shards, each with a master and %d replicas. %s%n",
            hosts,
            plan.shards(),
            plan.replicas(),
            plan.toleratesHostFailure()
                ? "The cluster tolerates the failure of one host at a time."
                : "The cluster cannot tolerate a host failure; that requires three hosts."));
    if (!plan.zones().isEmpty()) {
      out.append(
          plan.mayZoneFail()
              ? "It also tolerates the loss of one zone.\n"
              : "It cannot tolerate the loss of a zone; that requires three zones.\n");
    }
    if (plan.durability() == DurabilityPreset.SAFE) {
      out.append(
          plan.mayZoneFail()
              ? "Zones do not share power, so writes do not wait for an fsync (appendfsync everysec).\n"
              : "Writes wait for an fsync. 'appendfsync everysec' is about twice as fast, but a power failure can lose 2 s.\n");
    }
    if (plan.sentinels() < hosts) {
      out.append(
          String.format(
              Locale.ROOT,
              "Sentinels run on %s (an odd number, because decisions need a majority).%n",
              String.join(", ", plan.sentinelHosts())));
    }
    if (!plan.database().equals(DatabaseName.DEFAULT)) {
      out.append(
          "To add a host later, run 'vedette join' with --database " + plan.database() + ".\n");
    }
    if (plan.idleNodes() > 0) {
      out.append(
          String.format(
              Locale.ROOT,
              "%d nodes will host no shard copy; increase --shards to use them.%n",
              plan.idleNodes()));
    }
    return out.toString();
  }

  private static String ports(HostPlan plan) {
    int lastCopy = HostPlan.COPY_PORT + plan.shards() - 1;
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("TCP PORT", "PROCESS", "FROM"));
    rows.add(row(HostPlan.PROXY_PORT, "proxy", "clients"));
    rows.add(row(HostPlan.REPLICA_PORT, "proxy", "Sentinel clients"));
    rows.add(row(HostPlan.SENTINEL_PORT, "sentinel", "operators, Sentinel clients"));
    String copies = HostPlan.COPY_PORT + (plan.shards() > 1 ? "-" + lastCopy : "");
    rows.add(row(copies, "node", "cluster hosts, operators, Sentinel clients"));
    String control =
        Stream.of(HostPlan.PROXY_PORT, HostPlan.COPY_PORT, HostPlan.SENTINEL_PORT)
            .map(port -> Integer.toString(port + HostPlan.CONTROL))
            .collect(Collectors.joining(", "));
    rows.add(row(control, "all", "cluster hosts"));
    rows.add(row(HostPlan.HTTP_PORT + "-" + (HostPlan.HTTP_PORT + 2), "all", "monitoring"));
    return TextTable.draw(rows);
  }

  private static List<String> row(Object ports, String process, String from) {
    return List.of(ports.toString(), process, from);
  }

  private static String next(HostPlan plan) {
    Address sentinel = new Address(plan.hosts().getFirst(), HostPlan.SENTINEL_PORT);
    return String.format(
        Locale.ROOT,
        """
        Copy the contents of each host's directory to %s on that host and start its processes.
        Then check the cluster from the output directory:
          REDISCLI_AUTH=$(cat password) vedette status --sentinel %s%s
        """,
        plan.installed(),
        sentinel,
        plan.tls() ? " --tls --cacert ca.crt" : "");
  }
}
