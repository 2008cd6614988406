package io.vedette.tests.simulation.invariant;

import io.vedette.control.message.ReplicationProgress;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.tests.simulation.server.CopyInspector;
import io.vedette.tests.simulation.server.SimCluster;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The running copies of all shards at one instant, under the newest committed topology. */
record ShardCopies(Topology topology, List<CopyInspector> all) {
  private record Answer(CopyInspector copy, ReplicationProgress progress) {}

  static ShardCopies of(SimCluster cluster, Topology topology) {
    return new ShardCopies(
        topology, cluster.nodes().stream().flatMap(node -> node.loadedCopies().stream()).toList());
  }

  Stream<CopyInspector> of(String shard) {
    return all.stream().filter(copy -> copy.shard().equals(shard));
  }

  boolean isAppointed(CopyInspector copy) {
    return topology
        .shard(copy.shard())
        .filter(it -> it.isMaster(copy.node().host(), copy.node().incarnation()))
        .isPresent();
  }

  /** Returns whether a power failure of all nodes could leave no majority that keeps a promise. */
  boolean isUnsynced(String name, Predicate<CopyInspector> promise) {
    return topology
        .shard(name)
        .filter(
            shard ->
                of(name)
                        .filter(
                            copy ->
                                shard.voters().contains(copy.node().host())
                                    && copy.progress().isSyncedWith(shard))
                        .flatMap(copy -> copy.afterPowerLoss().stream())
                        .filter(promise.negate())
                        .count()
                    >= shard.voters().half())
        .isPresent();
  }

  /**
   * Returns the appointed master, and each copy that would win an election among some half of the
   * voters. Every promise of the shard must hold on all of them.
   */
  List<CopyInspector> electable(String name) {
    Shard shard = topology.shard(name).orElse(null);
    if (shard == null) {
      return List.of();
    }
    List<Answer> trusted =
        of(name)
            .map(copy -> new Answer(copy, copy.progress()))
            .filter(
                it ->
                    it.progress.isTrusted(
                        shard, it.copy.node().host(), it.copy.node().incarnation()))
            .toList();
    Stream<CopyInspector> winners =
        trusted.stream()
            .filter(
                it ->
                    trusted.stream().filter(other -> !other.progress.isAheadOf(it.progress)).count()
                        >= shard.voters().half())
            .map(Answer::copy);
    return Stream.concat(of(name).filter(this::isAppointed), winners).distinct().toList();
  }
}
