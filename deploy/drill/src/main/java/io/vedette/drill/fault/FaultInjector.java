package io.vedette.drill.fault;

import io.vedette.client.Address;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.ReshardClient;
import io.vedette.cluster.view.ShardView;
import java.util.Optional;

/** Injects a drill's fault, usually into one shard's master, and undoes it. */
public interface FaultInjector {
  /** Returns the fault's target, for display. */
  String victim();

  /** Injects the fault and returns once it is in effect. */
  void injectFault();

  /** Undoes the fault. */
  void heal();

  /** Ensures that no process stays suspended, even if the drill was aborted. */
  default void release() {}

  /** Creates the fault injectors for a cluster. */
  @FunctionalInterface
  interface Hand {
    /**
     * @param lengthMs the fault's duration, for injectors that need it in advance
     */
    FaultInjector injector(
        MasterFault fault, ClusterInventory roster, ShardView target, long lengthMs);
  }

  /**
   * Returns the default factory.
   *
   * @param local present if {@code vedette up} started the cluster on this machine
   */
  static Hand on(Optional<LocalCluster> local) {
    return (fault, roster, target, lengthMs) -> of(fault, local, roster, target, lengthMs);
  }

  private static LocalCluster requireLocal(MasterFault fault, Optional<LocalCluster> local) {
    return local.orElseThrow(
        () ->
            new ClusterException(
                "the '"
                    + fault.command()
                    + "' drill starts processes, so it needs a local cluster started by 'vedette up'"));
  }

  private static FaultInjector of(
      MasterFault fault,
      Optional<LocalCluster> local,
      ClusterInventory roster,
      ShardView target,
      long lengthMs) {
    boolean isSignal = fault == MasterFault.KILL_MASTER || fault == MasterFault.PAUSE_MASTER;
    if (fault == MasterFault.HANDOVER) {
      return new HandoverFault(roster, target.name());
    }
    if (fault == MasterFault.LEAVE) {
      String node = ClusterView.look(roster).nodes().get(target.master().address());
      return new LeaveFault(local, roster, node);
    }
    if (fault == MasterFault.JOIN) {
      return new JoinFault(requireLocal(fault, local));
    }
    if (fault == MasterFault.LOSE_ZONE) {
      return ZoneFault.of(
          requireLocal(fault, local), ClusterView.look(roster), target.master().address());
    }
    if (fault == MasterFault.RESHARD) {
      return new ReshardFault(new ReshardClient(roster, line -> {}), roster);
    }
    if (fault == MasterFault.LOSE_DISK) {
      LocalCluster cluster = requireLocal(fault, local);
      return new LostDiskFault(cluster, nodeOfMaster(cluster, target));
    }
    if (local.isEmpty() || !isSignal) {
      return new FaultRequest(fault, target.master().address(), roster.access(), lengthMs);
    }
    return new SignalFault(fault, local.get(), nodeOfMaster(local.get(), target));
  }

  private static Running nodeOfMaster(LocalCluster cluster, ShardView shard) {
    Address master = shard.master().address();
    return cluster
        .require()
        .nodeAt(master)
        .orElseThrow(() -> new ClusterException("no node of this cluster hosts " + master));
  }
}
