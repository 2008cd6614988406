package io.vedette.sentinel.history;

import io.vedette.control.message.ClusterChange.Explanation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;

/** Explains the changes that {@link TopologyDiff} finds. */
@FunctionalInterface
public interface ChangeCauses {
  ChangeCauses UNKNOWN = _ -> Explanation.UNKNOWN;

  /** The part of the topology that changes. */
  sealed interface Target {}

  record MasterOf(Shard before, Shard after) implements Target {}

  record CopyOn(String shard, String node) implements Target {}

  record VotingSentinel(Endpoint control) implements Target {}

  /** The shards and their slots. */
  record SlotLayout() implements Target {}

  /** The first topology that the leader knows. */
  record FirstTopology() implements Target {}

  Explanation explain(Target target);
}
