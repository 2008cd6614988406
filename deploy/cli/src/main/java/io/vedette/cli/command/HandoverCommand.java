package io.vedette.cli.command;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.option.ClusterSelection;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.NodeHandover;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code handover} command: moves all masters off a node before an operator or container
 * runtime stops it.
 */
@Command(
    name = "handover",
    description = "Move all masters off a node, so that it can be stopped without a failover.")
final class HandoverCommand implements Callable<Integer> {
  @Parameters(paramLabel = "NODE", description = "Node name, as shown by 'status'.")
  private String node;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "Timeout in seconds (default: 30).")
  private int timeoutSeconds = 30;

  @Mixin private ClusterSelection cluster;

  @Override
  public Integer call() {
    ClusterInventory roster = cluster.inventory();
    if (roster.replicas() == 0) {
      System.out.println("nothing to hand over to: the cluster has no replicas");
      return 0;
    }
    Timeout timeout = Timeout.ofSeconds(timeoutSeconds);
    List<String> shards = new NodeHandover(roster, timeout, System.out::println).run(node);
    if (shards.isEmpty()
        && roster.processes().stream()
            .noneMatch(it -> it.role() == ProcessRole.NODE && it.name().equals(node))) {
      throw new ClusterException("no node is named " + node + "; 'vedette status' lists the nodes");
    }
    System.out.println(
        shards.isEmpty()
            ? node + " hosts no masters"
            : node + " handed over " + String.join(", ", shards));
    return 0;
  }
}
