package io.vedette.drill.fault;

import io.vedette.client.Address;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.process.ProcessId;
import io.vedette.cluster.view.ClusterView;
import io.vedette.protocol.health.ZoneView;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Simulates the loss of an availability zone. Its nodes and sentinels first go silent without
 * closing their connections, as unreachable machines do. They are then killed and restarted, so
 * they return without their memory. Proxies keep running, because the drill's clients use them.
 */
record ZoneFault(String zone, LocalCluster cluster, List<Running> processes)
    implements FaultInjector {

  /** Returns why the cluster has no zones that it can lose safely; empty if it has. */
  static Optional<String> obstacle(ClusterView view) {
    if (view.document().zones().isEmpty()) {
      return Optional.of("the cluster has no zones; start it with 'vedette up --zones 3'");
    }
    return view.document().zoneWarnings().stream().findFirst();
  }

  /** Targets the zone of the given copy. */
  static ZoneFault of(LocalCluster cluster, ClusterView view, Address copy) {
    Optional<String> obstacle = obstacle(view);
    if (obstacle.isPresent()) {
      throw new ClusterException("cannot run lose-zone: " + obstacle.get());
    }
    ZoneView zone = view.zoneOf(view.nodes().get(copy)).orElseThrow();
    return new ZoneFault(
        zone.name(),
        cluster,
        cluster.require().processes().stream()
            .filter(process -> process.member().role() != ProcessRole.PROXY)
            .filter(process -> zone.processes().contains(process.member().name()))
            .toList());
  }

  @Override
  public String victim() {
    return zone + ": " + signal(false).victim();
  }

  @Override
  public void prepare() {
    ProcessId.prepareSignals();
  }

  @Override
  public void injectFault() {
    signal(false).injectFault();
  }

  @Override
  public void heal() {
    signal(true).injectFault();
    signal(true).heal();
  }

  @Override
  public void abort(Consumer<String> progress) {
    release();
  }

  @Override
  public void release() {
    signal(false).heal();
  }

  private ProcessFault signal(boolean kills) {
    return new ProcessFault(cluster, processes, kills);
  }
}
