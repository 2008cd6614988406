package io.vedette.drill.fault;

import io.vedette.cluster.Timeout;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.view.NodeLeave;
import java.util.concurrent.CompletableFuture;

/**
 * Adds a node, which takes over shard copies while clients write, and removes it after the drill.
 */
final class JoinFault implements FaultInjector {
  private final LocalCluster cluster;
  private CompletableFuture<String> added;

  JoinFault(LocalCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public String victim() {
    return "one additional node";
  }

  @Override
  public void injectFault() {
    added =
        CompletableFuture.supplyAsync(() ->
            cluster
                .addNode(Timeout.whileProgressing(), line -> {})
                .processes()
                .getLast()
                .member()
                .name());
  }

  /** Waits until the new node has received its copies under load. */
  @Override
  public void heal() {
    added.join();
  }

  @Override
  public void release() {
    if (added != null) {
      String node = added.join();
      NodeLeave leave =
          new NodeLeave(cluster.require().inventory(), Timeout.whileProgressing(), line -> {});
      leave.begin(node);
      leave.await(node);
      cluster.remove(node);
    }
  }
}
