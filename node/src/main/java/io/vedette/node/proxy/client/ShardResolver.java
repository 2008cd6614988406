package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.PendingCommand;
import io.vedette.node.proxy.upstream.UpstreamConnection;
import io.vedette.protocol.resp.CommandBatch;
import java.util.List;

/** Finds the current shard of a request that was accepted before a slot migration. */
public interface ShardResolver {
  /** All keys that the commands name, as often as they do. */
  List<byte[]> keysOf(CommandBatch request);

  /**
   * The shard of all keys of a request as a shard gets it, with what the proxy has put before it:
   * an index, {@link SlotRouting#ANY_SHARD} or {@link SlotRouting#CROSS}.
   */
  int shardOf(CommandBatch request);

  /** Whether a request is a message to subscribers. */
  boolean isMessage(CommandBatch request);

  /** Whether {@link #splitByShard} runs the request as a cross-shard transaction. */
  boolean needsTransaction(CommandBatch request);

  /**
   * Gives each shard its keys of a command that waited at one.
   *
   * @param misrouted has the command's place; the upstream connection keeps it no more then
   * @return false if the command cannot be cut
   */
  boolean splitByShard(PendingCommand misrouted, CommandBatch request, UpstreamConnection from);
}
