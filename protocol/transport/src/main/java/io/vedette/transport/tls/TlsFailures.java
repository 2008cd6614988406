package io.vedette.transport.tls;

import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes connections on a TLS error, such as a plaintext peer or an untrusted certificate on either
 * side. It logs at most one failure per minute, because any client can cause them.
 */
@Sharable
final class TlsFailures extends ChannelInboundHandlerAdapter {
  private static final Logger LOG = LoggerFactory.getLogger("Server");
  private static final long QUIET_NS = TimeUnit.MINUTES.toNanos(1);

  private final AtomicLong loggedNs = new AtomicLong(System.nanoTime() - QUIET_NS);

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    Throwable reason = cause.getCause() instanceof SSLException inner ? inner : cause;
    if (!(reason instanceof SSLException)) {
      context.fireExceptionCaught(cause);
      return;
    }
    long nowNs = System.nanoTime();
    long beforeNs = loggedNs.get();
    if (nowNs - beforeNs >= QUIET_NS && loggedNs.compareAndSet(beforeNs, nowNs)) {
      // Omit the plaintext bytes from the message, because they may contain a password.
      String text = String.valueOf(reason.getMessage()).replaceFirst("(?<=record): .*", "");
      LOG.warn("TLS connection with {} failed: {}", context.channel().remoteAddress(), text);
    }
    context.fireExceptionCaught(reason);
    context.close();
  }
}
