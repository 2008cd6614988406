package io.vedette.transport;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.vedette.runtime.process.LogRateLimiter;
import io.vedette.transport.FileDescriptorBudget.Peers;
import java.nio.charset.StandardCharsets;
import org.slf4j.LoggerFactory;

/**
 * Rejects the connections of a listening RESP socket that exceed the {@link FileDescriptorBudget}.
 */
@Sharable
public final class ConnectionLimiter extends ChannelInboundHandlerAdapter {
  private static final byte[] TOO_MANY =
      "-ERR max number of clients reached\r\n".getBytes(StandardCharsets.US_ASCII);
  private static final LogRateLimiter LOG_LIMITER = LogRateLimiter.oncePerMinute();

  private final FileDescriptorBudget budget;
  private final Peers peers;
  private final Runnable onRejected;

  /**
   * @param onRejected called on the listening socket's event loop
   */
  public ConnectionLimiter(Peers peers, Runnable onRejected) {
    this(FileDescriptorBudget.ofProcess(), peers, onRejected);
  }

  ConnectionLimiter(FileDescriptorBudget budget, Peers peers, Runnable onRejected) {
    this.budget = budget;
    this.peers = peers;
    this.onRejected = onRejected;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    budget.addListener(context.channel());
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object accepted) {
    Channel connection = (Channel) accepted;
    if (budget.hasRoomFor(peers)) {
      budget.addConnection(connection);
      context.fireChannelRead(connection);
      return;
    }
    onRejected.run();
    LOG_LIMITER
        .filter(
            "Rejecting new connections, because the process is near its limit of open files."
                + " Raise 'ulimit -n' or systemd's LimitNOFILE.")
        .ifPresent(LoggerFactory.getLogger("Server")::warn);
    // The error is plaintext even on a TLS port, because a handshake would keep the socket open.
    connection.config().setAutoRead(false);
    context
        .channel()
        .eventLoop()
        .register(connection)
        .addListener(_ ->
            connection
                .writeAndFlush(Unpooled.wrappedBuffer(TOO_MANY))
                .addListener(ChannelFutureListener.CLOSE));
  }
}
