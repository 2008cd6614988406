package io.vedette.drill.fault;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.NodeLeave;
import java.util.Optional;

/**
 * Removes the master's node from the database. In a local cluster the drill then restarts the node;
 * otherwise its supervisor must do so.
 */
final class LeaveFault implements FaultInjector {
  private final Optional<LocalCluster> local;
  private final NodeLeave leave;
  private final String node;
  private boolean isInjected;

  LeaveFault(Optional<LocalCluster> local, ClusterInventory roster, String node) {
    this.local = local;
    this.leave = new NodeLeave(roster, Timeout.whileProgressing(), line -> {});
    this.node = node;
  }

  @Override
  public String victim() {
    return node;
  }

  @Override
  public void injectFault() {
    leave.begin(node);
    isInjected = true;
  }

  @Override
  public void heal() {
    leave.await(node);
    local.ifPresent(this::restart);
    isInjected = false;
  }

  private void restart(LocalCluster cluster) {
    Running process = member(cluster);
    process.id().awaitExit();
    cluster.restart(cluster.require(), process.member());
  }

  private Running member(LocalCluster cluster) {
    return cluster.require().processes().stream()
        .filter(running -> running.member().name().equals(node))
        .findFirst()
        .orElseThrow(() -> new ClusterException(node + " is no longer part of the cluster"));
  }

  /** Restores the node if the drill was aborted. */
  @Override
  public void release() {
    if (isInjected) {
      heal();
    }
  }
}
