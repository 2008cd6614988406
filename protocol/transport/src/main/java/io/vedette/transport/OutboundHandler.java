package io.vedette.transport;

import io.netty.channel.ChannelHandler;
import io.vedette.offheap.PagedBytes;

/**
 * The handler for a connection that a {@link Dialer} opens. It becomes active when the connection
 * is established, or is notified if connecting fails.
 */
public interface OutboundHandler extends ChannelHandler {
  /** Called at most once, and never before {@link Dialer#dial} has returned. */
  void onConnectFailed(String reason);

  /** Returns the partly received large value, or null. */
  default PagedBytes incomplete() {
    return null;
  }
}
