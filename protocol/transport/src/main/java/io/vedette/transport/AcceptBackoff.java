package io.vedette.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.vedette.runtime.process.LogRateLimiter;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * Pauses a listening socket after a failed accept. The connection stays in the kernel's backlog, so
 * an immediate retry would fail in the same way.
 */
final class AcceptBackoff extends ChannelInboundHandlerAdapter {
  private static final long PAUSE_MS = 100;
  private static final LogRateLimiter LOG_LIMITER = LogRateLimiter.oncePerMinute();

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (!(cause instanceof IOException)) {
      context.fireExceptionCaught(cause);
      return;
    }
    Channel listener = context.channel();
    if (listener.isOpen() && listener.config().isAutoRead()) {
      listener.config().setAutoRead(false);
      context
          .executor()
          .schedule(() -> listener.config().setAutoRead(true), PAUSE_MS, TimeUnit.MILLISECONDS);
      LOG_LIMITER
          .filter(
              "Cannot accept connections on " + listener.localAddress() + ": " + cause.getMessage())
          .ifPresent(LoggerFactory.getLogger("Server")::warn);
    }
  }
}
