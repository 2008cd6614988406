package io.vedette.drill.fault;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.local.ClusterState;
import io.vedette.cluster.local.ClusterState.Running;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.Roster;
import io.vedette.cluster.view.ShardView;
import io.vedette.cluster.view.SlotMoves;
import java.util.Optional;

/** Carries a drill's fault out on one shard's master, and takes it back. */
public interface Blow {
  /** Who is hit, for people. */
  String victim();

  /** Returns when it is in force: what is sent later, the master does not take. */
  void strike();

  /** Brings back what was hit. */
  void heal();

  /** Leaves nothing halted, whatever broke the drill off. */
  default void release() {}

  /** Who can carry out faults on a cluster. */
  @FunctionalInterface
  interface Hand {
    /**
     * The one for this fault.
     *
     * @param lengthMs how long it lasts, where that has to be said before
     */
    Blow blow(MasterFault fault, Roster roster, ShardView target, long lengthMs);
  }

  /**
   * On any cluster.
   *
   * @param local the cluster, if it runs on this machine and {@code up} made it
   */
  static Hand on(Optional<LocalCluster> local) {
    return (fault, roster, target, lengthMs) -> of(fault, local, roster, target, lengthMs);
  }

  private static Blow of(
      MasterFault fault,
      Optional<LocalCluster> local,
      Roster roster,
      ShardView target,
      long lengthMs) {
    boolean isSignal = fault == MasterFault.KILL_MASTER || fault == MasterFault.PAUSE_MASTER;
    if (fault == MasterFault.HANDOVER) {
      return new Handover(roster, target.name());
    }
    if (fault == MasterFault.LEAVE) {
      String node = ClusterView.look(roster).nodes().get(target.master().address());
      return new Leave(local, roster, node);
    }
    if (fault == MasterFault.JOIN) {
      return new JoinNode(
          local.orElseThrow(
              () ->
                  new ClusterException(
                      "the 'join' drill starts a node, so it needs a local cluster started"
                          + " by 'vedette up'")));
    }
    if (fault == MasterFault.RESHARD) {
      return new Reshard(new SlotMoves(roster, line -> {}), roster);
    }
    if (local.isEmpty() || !isSignal) {
      return new FaultRequest(fault, target.master().address(), roster.access(), lengthMs);
    }
    ClusterState state = local.get().require();
    Running victim =
        state
            .nodeAt(target.master().address())
            .orElseThrow(
                () ->
                    new ClusterException(
                        "no node of this cluster hosts " + target.master().address()));
    return new Signal(fault, local.get(), victim);
  }
}
