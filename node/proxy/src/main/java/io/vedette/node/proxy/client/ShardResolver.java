package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.UpstreamConnection;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.protocol.resp.CommandBatch;
import java.util.List;

/** Finds the current shard of a request that was accepted before a slot migration. */
public interface ShardResolver {
  /** Returns all keys that the commands name, including duplicates. */
  List<byte[]> keysOf(CommandBatch request);

  /**
   * Returns the shard of an upstream request, which may include a preface: an index, {@link
   * SlotRouting#ANY_SHARD} or {@link SlotRouting#CROSS}.
   */
  int shardOf(CommandBatch request);

  /** Whether the request publishes a Pub/Sub message. */
  boolean isMessage(CommandBatch request);

  /** Whether {@link #splitByShard} runs the request as a cross-shard transaction. */
  boolean needsTransaction(CommandBatch request);

  /**
   * Splits a queued command among the shards that now own its keys.
   *
   * @param misrouted its entry in the reply order; the upstream connection releases it
   * @return false if the command cannot be split
   */
  boolean splitByShard(PendingCommand misrouted, CommandBatch request, UpstreamConnection from);
}
