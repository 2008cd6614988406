package io.vedette.node.proxy.client;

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
   * the reply order. The earlier commands must be answered.
   */
  void run(ProxySession session, PendingCommand part, CrossShardCommands commands);
}
