package io.vedette.node.proxy.client;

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

  /** Whether each shard may execute its part of a command's request alone. */
  boolean isDivisible(ProxySession session, PendingCommand command, CommandBatch request);

  /**
   * Sends each shard its part of a command that is too large for a transaction. Returns false if
   * the command cannot be split.
   */
  boolean trySplit(ProxySession session, PendingCommand place, CommandBatch request);

  /** Continues a command on the shards that it needs; returns false if that is not possible. */
  boolean tryDelegate(ProxySession session, PendingCommand command, CommandBatch request);
}
