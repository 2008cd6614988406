package io.vedette.node.proxy.client;

import io.vedette.protocol.resp.CommandBatch;

/** Routes a session's commands to the shards or to the proxy itself. */
public interface CommandDispatch {
  /**
   * Starts a command.
   *
   * @return false if it has to wait until everything before it is answered
   */
  boolean start(ProxySession session, CommandBatch batch, int command);
}
