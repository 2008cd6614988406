package io.vedette.transport.mux;

import io.netty.channel.ChannelHandler;
import io.vedette.offheap.PagedBytes;

/**
 * The handler of a connection that a {@link Dialer} makes; it is active as soon as there is one.
 */
public interface OutboundHandler extends ChannelHandler {
  /** There will be none. Told once, and never before {@link Dialer#dial} has returned. */
  void failed(String reason);

  /** The long value of which more bytes are to come, or null. */
  default PagedBytes incomplete() {
    return null;
  }
}
