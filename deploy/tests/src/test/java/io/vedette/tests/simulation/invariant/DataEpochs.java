package io.vedette.tests.simulation.invariant;

import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.tests.simulation.server.CopyInspector;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Remembers the highest data epoch that each copy has reached. As in Raft, a new master's inherited
 * writes are confirmed only when a majority of the voters has reached its epoch.
 */
final class DataEpochs {
  private record Copy(String shard, String node) {}

  private final Map<Copy, Long> reached = new HashMap<>();

  /**
   * Each shard as of its last promotion. A slot handover starts an epoch too, but keeps the master.
   */
  private final Map<String, Shard> promoted = new HashMap<>();

  private final Map<Copy, Shard> lastPromotions = new HashMap<>();

  /**
   * @param actsAsMaster whether a shard's new master has that role already. One that has missed its
   *     demotion inherits nothing
   */
  void follow(Topology topology, Predicate<Shard> actsAsMaster) {
    for (Shard shard : topology.shards()) {
      Shard current = promoted.get(shard.name());
      if (current == null || !hasSameMaster(current, shard)) {
        Shard promotion =
            lastPromotions.merge(
                new Copy(shard.name(), shard.master()),
                shard,
                (last, next) -> hasSameMaster(last, next) && actsAsMaster.test(next) ? last : next);
        promoted.put(shard.name(), promotion);
      }
    }
  }

  private static boolean hasSameMaster(Shard one, Shard other) {
    return one.isMaster(other.master(), other.masterIncarnation());
  }

  /** Returns the epoch in which the shard's master was promoted. */
  long promotionEpoch(String shard) {
    return promoted.get(shard).epoch();
  }

  /** Call this before the copy's acknowledgment can take effect. */
  void record(CopyInspector inspector) {
    Copy copy = new Copy(inspector.shard(), inspector.node().host());
    if (promoted.containsKey(copy.shard) && isBehind(copy)) {
      reached.merge(copy, inspector.progress().dataEpoch(), Math::max);
    }
  }

  boolean hasMajorityReached(Shard shard) {
    return shard.voters().nodes().stream()
            .filter(node -> isBehind(new Copy(shard.name(), node)))
            .count()
        < shard.voters().half();
  }

  private boolean isBehind(Copy copy) {
    return reached.getOrDefault(copy, 0L) < promotionEpoch(copy.shard);
  }
}
