package io.vedette.drill.fault;

import io.vedette.client.Address;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.ShardView;
import java.util.Optional;
import java.util.function.Consumer;

/** Injects a drill's fault, usually into one shard's master, and undoes it. */
public interface FaultInjector {
  /** Returns the fault's target, for display. */
  String victim();

  /** Does the slow part of an injection, before the clock starts. */
  default void prepare() {}

  /** Injects the fault and returns once it is in effect. */
  void injectFault();

  /** Like {@link #injectFault()}, and reports any step that it has to repeat. */
  default void injectFault(Consumer<String> progress) {
    injectFault();
  }

  /** Undoes the fault. */
  void heal();

  /** Replaces {@link #heal} in an interrupted drill, and skips any remaining step of the fault. */
  default void abort(Consumer<String> progress) {
    heal();
  }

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
    return local.orElseThrow(() ->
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
    Address master = target.master().address();
    return switch (fault) {
      case HANDOVER -> new HandoverFault(roster, target.name());
      case LEAVE -> new LeaveFault(local, roster, ClusterView.look(roster).nodes().get(master));
      case JOIN -> new JoinFault(requireLocal(fault, local));
      case LOSE_ZONE -> ZoneFault.of(requireLocal(fault, local), ClusterView.look(roster), master);
      case RESHARD -> new ReshardFault(roster);
      case LOSE_DISK -> new LostDiskFault(requireLocal(fault, local), master);
      case KILL_MASTER, PAUSE_MASTER ->
          local.isPresent()
              ? new SignalFault(fault, local.get(), local.get().nodeAt(master))
              : new FaultRequest(fault, master, roster.access(), lengthMs);
      case SUSPEND_MASTER, FREEZE_MASTER, CUT_MASTER, SLOW_DISK, POWER_LOSS, TOTAL_POWER_LOSS ->
          new FaultRequest(fault, master, roster.access(), lengthMs);
    };
  }
}
