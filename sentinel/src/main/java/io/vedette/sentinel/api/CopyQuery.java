package io.vedette.sentinel.api;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.ReplyScanner;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.transport.Transport;
import io.vedette.transport.tls.Tls;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Sends one command to a shard copy over a dedicated connection and passes on the raw reply, or an
 * error that explains why there is none. Confined to the event loop.
 */
public final class CopyQuery extends SimpleChannelInboundHandler<ByteBuf> {
  private static final int CONNECT_TIMEOUT_MS = 1_000;
  private static final int TIMEOUT_MS = 5_000;

  /** The maximum reply size: about ten times that of a reply that lists all directives. */
  private static final int MAX_REPLY_BYTES = 256 * 1024;

  private final Endpoint copy;
  private final byte[] commands;
  private final ReplyScanner scanner = new ReplyScanner();
  private int repliesBefore;
  private Consumer<byte[]> requester;
  private byte[] received = new byte[0];

  /**
   * @param commands the commands to send; the last one is the query
   * @param repliesBefore the number of replies to skip
   * @param requester called once, on the event loop
   */
  public CopyQuery(Endpoint copy, byte[] commands, int repliesBefore, Consumer<byte[]> requester) {
    this.copy = copy;
    this.commands = commands;
    this.repliesBefore = repliesBefore;
    this.requester = requester;
  }

  /** Connects and sends the query. */
  public void ask(EventLoop loop, Transport transport) {
    transport
        .connector(loop)
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MS)
        .handler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel connecting) {
                Tls.ofMember().dial(connecting, () -> {});
                connecting.pipeline().addLast(CopyQuery.this);
              }
            })
        .connect(copy.host(), copy.port())
        .addListener(attempt -> connected((ChannelFuture) attempt));
  }

  private void connected(ChannelFuture attempt) {
    if (!attempt.isSuccess()) {
      fail("cannot connect");
      return;
    }
    Channel channel = attempt.channel();
    channel.writeAndFlush(Unpooled.wrappedBuffer(commands));
    channel
        .eventLoop()
        .schedule(
            () -> {
              fail("no reply within " + TIMEOUT_MS + " ms");
              channel.close();
            },
            TIMEOUT_MS,
            TimeUnit.MILLISECONDS);
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes)
      throws ProtocolException {
    int held = received.length;
    received = Arrays.copyOf(received, held + bytes.readableBytes());
    bytes.readBytes(received, held, received.length - held);
    int end = scanner.scan(received, 0, received.length);
    while (end != ReplyScanner.INCOMPLETE && repliesBefore > 0) {
      repliesBefore--;
      received = Arrays.copyOfRange(received, end, received.length);
      end = received.length == 0 ? -1 : scanner.scan(received, 0, received.length);
    }
    if (end != ReplyScanner.INCOMPLETE) {
      answer(Arrays.copyOf(received, end));
      context.close();
    } else if (received.length > MAX_REPLY_BYTES) {
      fail("the reply is too long");
      context.close();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    fail("the connection was lost");
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    context.close();
  }

  private void fail(String reason) {
    answer(
        ("-ERR the request to the master at " + copy + " failed: " + reason + "\r\n")
            .getBytes(StandardCharsets.UTF_8));
  }

  private void answer(byte[] reply) {
    Consumer<byte[]> waiting = requester;
    requester = null;
    if (waiting != null) {
      waiting.accept(reply);
    }
  }
}
