package io.vedette.cli.command;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.option.ClusterSelection;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.NodeLeave;
import io.vedette.cluster.view.ProxyLeave;
import io.vedette.cluster.view.SentinelGroupClient;
import io.vedette.protocol.topology.SentinelGroup;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code leave} command: permanently removes a running or lost node or sentinel, or a lost
 * proxy.
 */
@Command(
    name = "leave",
    description = {
      "Remove a node or a sentinel without downtime, then stop it.",
      "A node's shard copies move to other nodes. If it is down, they are replaced immediately.",
      "For a proxy that is down, removes it from the list of processes."
    })
final class LeaveCommand implements Callable<Integer> {
  @Parameters(
      paramLabel = "NAME",
      description = "Name as shown by 'status', or the control address of a sentinel.")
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
    Timeout timeout = Timeout.ofSeconds(timeoutSeconds);
    ClusterInventory inventory = cluster.inventory();
    SentinelGroupClient sentinels =
        new SentinelGroupClient(inventory, timeout, System.out::println);
    if (sentinels.isSentinel(node)) {
      return removeSentinel(sentinels);
    }
    ProxyLeave proxy = new ProxyLeave(inventory, node);
    if (proxy.isProxy() && !cancels) {
      proxy.remove();
      System.out.println(node + " is no longer listed; it joins again if it starts");
      return 0;
    }
    NodeLeave leave = new NodeLeave(inventory, timeout, System.out::println);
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
    } else if (leave.isLost()) {
      System.out.println(
          "once its copies are replaced, run 'vedette leave --cancel "
              + node
              + "' to let a new node use its name");
    }
    return 0;
  }

  private int removeSentinel(SentinelGroupClient sentinels) {
    if (cancels || returnsAtOnce) {
      throw new ClusterException(
          "--cancel and --no-wait apply only to nodes; a sentinel is removed in one step");
    }
    String name =
        sentinels.group().voters().stream()
            .filter(it -> it.control().toString().equals(node))
            .map(SentinelGroup.Member::name)
            .findAny()
            .orElse(node);
    sentinels.remove(node);
    cluster.local().ifPresent(local -> local.removeSentinel(name));
    System.out.println(
        node + " left the cluster" + (cluster.local().isPresent() ? "" : "; disable its service"));
    System.out.println(JoinCommand.describe(sentinels.group()));
    return 0;
  }
}
