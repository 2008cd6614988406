package io.vedette.tests.simulation.invariant;

import io.vedette.control.message.ReplicationProgress;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.tests.simulation.server.CopyInspector;
import io.vedette.tests.simulation.server.SimCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The running copies of all shards at one instant, under the newest committed topology. */
record ShardCopies(Topology topology, List<CopyInspector> all) {
  private record Answer(CopyInspector copy, ReplicationProgress progress) {}

  static ShardCopies of(SimCluster cluster, Topology topology) {
    List<CopyInspector> all = new ArrayList<>();
    cluster.nodes().forEach(node -> all.addAll(node.loadedCopies()));
    return new ShardCopies(topology, all);
  }

  Stream<CopyInspector> of(String shard) {
    return all.stream().filter(copy -> copy.shard().equals(shard));
  }

  Optional<CopyInspector> at(Endpoint port) {
    return all.stream().filter(copy -> copy.port().equals(port)).findAny();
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
        .filter(shard ->
            of(name)
                    .filter(copy ->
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
    // Most events lead here, and streams would be several times slower than loops.
    List<CopyInspector> electable = new ArrayList<>();
    List<Answer> trusted = new ArrayList<>();
    for (CopyInspector copy : all) {
      if (copy.shard().equals(name)) {
        Answer answer = new Answer(copy, copy.progress());
        if (answer.progress.isTrusted(shard, copy.node().host(), copy.node().incarnation())) {
          trusted.add(answer);
        }
        if (isAppointed(copy)) {
          electable.add(copy);
        }
      }
    }
    for (Answer candidate : trusted) {
      int votes = 0;
      for (Answer voter : trusted) {
        votes += voter.progress.isAheadOf(candidate.progress) ? 0 : 1;
      }
      if (votes >= shard.voters().half() && !electable.contains(candidate.copy)) {
        electable.add(candidate.copy);
      }
    }
    return electable;
  }
}
