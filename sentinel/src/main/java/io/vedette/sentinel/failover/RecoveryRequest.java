package io.vedette.sentinel.failover;

import java.util.Set;

/** An operator's command for a change that the sentinels never make by themselves. */
public sealed interface RecoveryRequest {
  /**
   * Makes this copy the master of a shard that has none.
   *
   * @param lostNodes the copies to give up, which must be exactly those that are down
   */
  record Promote(String shard, String node, Set<String> lostNodes) implements RecoveryRequest {
    public Promote {
      lostNodes = Set.copyOf(lostNodes);
    }
  }

  /** Removes the copies on these nodes, which are down, even if no other node can replace them. */
  record Forget(Set<String> nodes) implements RecoveryRequest {
    public Forget {
      nodes = Set.copyOf(nodes);
    }
  }

  /** Adopts the newest topology that the running nodes have. */
  record AdoptTopology() implements RecoveryRequest {}

  /** Removes the voting sentinel with this name or control address. */
  record RemoveSentinel(String sentinel) implements RecoveryRequest {}

  /** Makes the running sentinels the only voters, because the majority is lost for good. */
  record ForceSentinels() implements RecoveryRequest {}

  /** Clears the reports of data loss. */
  record Acknowledge() implements RecoveryRequest {}
}
