package io.vedette.cli.command;

import io.vedette.cluster.Timeout;
import io.vedette.cluster.option.ClusterSelection;
import io.vedette.cluster.view.NodeLeave;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code leave} command: permanently removes a running or lost node. */
@Command(
    name = "leave",
    description =
        "Remove a node without downtime: move its shard copies to other nodes, then stop"
            + " it. If the node is down, its copies are replaced immediately.",
    mixinStandardHelpOptions = true)
final class LeaveCommand implements Callable<Integer> {
  @Parameters(paramLabel = "NODE", description = "Node name, as shown by 'status'.")
  private String node;

  @Option(
      names = "--cancel",
      description = "Cancel the removal. The node keeps its remaining shard copies.")
  private boolean cancels;

  @Option(
      names = "--no-wait",
      description = "Return immediately; use 'status' to follow the progress.")
  private boolean returnsAtOnce;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "Timeout in seconds (default: wait while there is progress).")
  private Integer timeoutSeconds;

  @Mixin private ClusterSelection cluster;

  @Override
  public Integer call() {
    Timeout timeout =
        timeoutSeconds == null
            ? Timeout.whileProgressing()
            : Timeout.atMost(Duration.ofSeconds(timeoutSeconds));
    NodeLeave leave = new NodeLeave(cluster.inventory(), timeout, System.out::println);
    if (cancels) {
      leave.cancel(node);
      return 0;
    }
    long startNs = System.nanoTime();
    leave.begin(node);
    if (!returnsAtOnce) {
      leave.await(node);
      cluster.local().ifPresent(local -> local.remove(node));
      System.out.printf(
          Locale.ROOT,
          "%s left the cluster after %.1f s%n",
          node,
          (System.nanoTime() - startNs) / 1e9);
    }
    return 0;
  }
}
