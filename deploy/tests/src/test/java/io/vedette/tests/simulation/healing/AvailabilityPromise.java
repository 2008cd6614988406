package io.vedette.tests.simulation.healing;

import io.vedette.protocol.topology.Shard;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.Collection;
import java.util.List;

/**
 * Decides whether a shard must accept writes without an operator, and how soon. It must when a
 * majority of the sentinels and a majority of its voters run on their own directories and can reach
 * each other. The time that running copies need to load their files does not count.
 */
record AvailabilityPromise(HealingScenario scenario, SimCluster cluster, FailureInjector failures) {
  static final long MAX_OUTAGE_MS = 15_000;
  static final long MAX_OUTAGE_WITHOUT_TRUST_MS = 60_000;

  boolean appliesTo(Shard shard) {
    return cluster.proxies().stream().allMatch(SimProcess::isAlive)
        && cluster.nodes().stream().noneMatch(SimNode::isLoading)
        && hasMajority(cluster.sentinels())
        && hasMajorityOfNodes(shard.voters().nodes())
        && (!scenario.countsAllCopies() || hasMajorityOfNodes(shard.voters().members()));
  }

  /**
   * The sentinels may wait for missing copies only if a power failure has left fewer than half of
   * them with all their writes. If confirmation needs fsyncs, no unsynced write is worth waiting
   * for.
   */
  long maxOutageMs(Shard shard) {
    List<SimNode> running =
        shard.voters().nodes().stream().map(cluster::node).filter(failures::isIntact).toList();
    long complete = running.stream().filter(node -> !failures.hasLostPower(node)).count();
    boolean mayWait =
        !scenario.confirmsOnDisk()
            && complete < shard.voters().half()
            && !shard.voters().members().stream().map(cluster::node).allMatch(failures::isIntact)
            && shard.voters().nodes().size() > 1;
    return mayWait ? MAX_OUTAGE_WITHOUT_TRUST_MS : MAX_OUTAGE_MS;
  }

  private boolean hasMajorityOfNodes(Collection<String> names) {
    return hasMajority(names.stream().map(cluster::node).toList());
  }

  private boolean hasMajority(List<? extends SimProcess> processes) {
    return 2 * processes.stream().filter(failures::isIntact).count() > processes.size();
  }
}
