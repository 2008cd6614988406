package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.UpstreamConnection;
import io.vedette.node.proxy.upstream.queue.PendingCommand;

/** Executes commands atomically when their keys belong to several shards. */
public interface CrossShardExecutor {
  /**
   * Starts commands. The client's next commands wait until they are answered.
   *
   * @return false if they have to wait until all earlier commands are answered
   */
  boolean start(ProxySession session, CrossShardCommands commands);

  /**
   * Starts commands as the only subrequest of a client's command that already has its position in
   * the reply order.
   */
  void run(ProxySession session, PendingCommand part, CrossShardCommands commands);

  /**
   * Takes over commands that were sent to one shard and turned out to need several.
   *
   * @param misrouted their entry in the reply order; the upstream connection releases it
   * @return false if that is not possible
   */
  boolean takeOver(PendingCommand misrouted, CrossShardCommands commands, UpstreamConnection from);
}
