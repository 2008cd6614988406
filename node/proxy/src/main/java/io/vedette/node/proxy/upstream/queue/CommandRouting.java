package io.vedette.node.proxy.upstream.queue;

import io.vedette.protocol.resp.CommandBatch;
import java.util.Optional;

/** What a {@link CommandQueue} needs in order to find a new route for a command. */
public interface CommandRouting {
  int SEVERAL_SHARDS = -1;
  int NO_KEYS = -2;

  /** How a command continues when it turns out to need several shards. */
  enum Delegation {
    /** As one subrequest for each shard, which its client's queue orders. */
    SPLIT,
    /** As a cross-shard transaction or wait, between the earlier and the later commands. */
    EXCLUSIVE,
    /** It fails, and the part of the proxy that has built it builds new requests. */
    IMPOSSIBLE
  }

  /** Returns a counter that changes whenever keys may have moved to another shard. */
  int version();

  /** Returns the index of the keys' shard, {@link #SEVERAL_SHARDS} or {@link #NO_KEYS}. */
  int shardOf(CommandBatch request);

  /** Returns the index of the shard to which the other shards forward their messages. */
  int sharedChannelShard();

  /** Whether a connection's shard still exists and owns all keys of a request. */
  boolean leadsToKeys(Carrier carrier, CommandBatch request);

  /**
   * Returns a shard's shared connection with the settings of another; empty if the shard is gone.
   */
  Optional<Carrier> sharedCarrier(int shard, Carrier like);

  /** Runs a task once all current subscribers would receive a message from the shard. */
  void afterSubscriptionsConfirmed(int shard, Runnable task);

  Delegation delegationOf(PendingCommand command);

  /** Continues a command as {@link #delegationOf} says. */
  void delegate(PendingCommand command);
}
