package io.vedette.sentinel.failover;

import io.vedette.protocol.slot.KeyPlacement;
import java.util.Set;

/** An operator's command for a change that the sentinels never make by themselves. */
public sealed interface OperatorRequest {
  /**
   * Makes this copy the master of a shard that has none.
   *
   * @param lostNodes the copies to give up, which must be exactly those that are down
   */
  record Promote(String shard, String node, Set<String> lostNodes) implements OperatorRequest {
    public Promote {
      lostNodes = Set.copyOf(lostNodes);
    }
  }

  /** Removes the copies on these nodes, which are down, even if no other node can replace them. */
  record Forget(Set<String> nodes) implements OperatorRequest {
    public Forget {
      nodes = Set.copyOf(nodes);
    }
  }

  /** Adopts the newest topology that the running nodes have. */
  record AdoptTopology() implements OperatorRequest {}

  /** Removes the voting sentinel with this name or control address. */
  record RemoveSentinel(String sentinel) implements OperatorRequest {}

  /** Makes this sentinel forget a proxy that is down. */
  record ForgetProxy(String proxy) implements OperatorRequest {}

  /** Makes the running sentinels the only voters, because the majority is lost for good. */
  record ForceSentinels() implements OperatorRequest {}

  /** Clears the reports of data loss. */
  record Acknowledge() implements OperatorRequest {}

  /** Changes the number of shards without turning on automatic rebalancing. */
  record DrillReshard(int shards) implements OperatorRequest {}

  /** Replaces the placement rules. */
  record SetPlacement(KeyPlacement placement) implements OperatorRequest {}

  /** Takes a step of a rolling upgrade. */
  record Upgrade(UpgradeStep step) implements OperatorRequest {}
}
