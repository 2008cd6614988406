package io.vedette.transport.tls;

import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.vedette.protocol.health.CertificateFailure;
import io.vedette.runtime.process.LogRateLimiter;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes connections on a TLS error, such as a plaintext peer or an untrusted certificate on either
 * side. It logs each type of failure once a minute, because any client can cause them.
 */
@Sharable
final class TlsFailures extends ChannelInboundHandlerAdapter {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private final LogRateLimiter logLimiter = LogRateLimiter.oncePerMinute();

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    Throwable reason = cause.getCause() instanceof SSLException inner ? inner : cause;
    if (!(reason instanceof SSLException)) {
      context.fireExceptionCaught(cause);
      return;
    }
    // Omit the plaintext bytes from the message, because they may contain a password.
    String text =
        CertificateFailure.explain(reason, "peer", "tls-ca-cert-file")
            .orElse(String.valueOf(reason.getMessage()).replaceFirst("(?<=record): .*", ""));
    logLimiter
        .filter(
            reason.getClass().getName(),
            "TLS connection with " + context.channel().remoteAddress() + " failed: " + text)
        .ifPresent(LOG::warn);
    context.fireExceptionCaught(reason);
    context.close();
  }
}
