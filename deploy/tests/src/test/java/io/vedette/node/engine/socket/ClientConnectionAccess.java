package io.vedette.node.engine.socket;

import io.netty.channel.ChannelHandler;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.engine.runtime.ShardInbox;

/** Creates the package-private {@link ClientConnection} for the cluster simulation. */
public final class ClientConnectionAccess {
  private ClientConnectionAccess() {}

  /** Returns a handler that shares no state with other simulated processes or earlier runs. */
  public static ChannelHandler create(
      PortSettings settings, ShardClock clock, long id, ShardInbox shard) {
    BatchPool pool = new BatchPool();
    PortContext port =
        new PortContext(settings) {
          @Override
          long wallMs() {
            return clock.wallMs();
          }

          @Override
          long newConnectionId() {
            return id;
          }

          @Override
          BatchPool batches() {
            return pool;
          }
        };
    return new ClientConnection(port, shard);
  }
}
