package io.vedette.node.engine.dispatch;

import io.vedette.node.engine.runtime.ShardMessage;

/**
 * Gives the cluster simulation access to the package-private methods of {@link
 * ShardMessageHandler}.
 */
public final class ShardMessageHandlerAccess {
  private ShardMessageHandlerAccess() {}

  public static void handle(ShardMessageHandler duties, ShardMessage message) {
    duties.on(message);
  }

  public static void onTickDue(ShardMessageHandler duties) {
    duties.onTickDue();
  }

  public static void resumeStalled(ShardMessageHandler duties) {
    duties.resumeStalled();
  }
}
