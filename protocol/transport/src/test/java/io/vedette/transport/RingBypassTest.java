package io.vedette.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.IoEventLoopGroup;
import io.vedette.offheap.PagedBytes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RingBypassTest {
  private static final int VALUE_BYTES = 300_000;
  private static final byte ANNOUNCE_VALUE = 'v';

  private final BlockingQueue<Received> values = new LinkedBlockingQueue<>();
  private final Random random = new Random(1);

  private record Received(PagedBytes value, boolean wasCopied) {}

  @Test
  void bypassesTheReceiveRingForLargeValuesButNotForSmallRequests() throws Exception {
    assumeTrue(
        Transport.IO_URING.isAvailable() && ReceiveRing.isAvailable(),
        "io_uring with buffer rings is not available on this machine");
    IoEventLoopGroup loops = Transport.IO_URING.newEventLoops(1, "test");
    try {
      Channel listener =
          Transport.IO_URING
              .listener(loops)
              .childHandler(new Receiver())
              .bind(InetAddress.getLoopbackAddress(), 0)
              .sync()
              .channel();
      int port = ((InetSocketAddress) listener.localAddress()).getPort();
      try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
        client.setSoTimeout(10_000);
        for (int cycle = 0; cycle < 5; cycle++) {
          assertThat(isCopiedWhenSent(client)).as("the first value").isTrue();
          isCopiedWhenSent(client);
          assertThat(isCopiedWhenSent(client)).as("a later value").isFalse();
          for (int i = 0; i < RingBypass.MAX_SMALL_READS; i++) {
            request(client, 'x');
          }
        }
      }
    } finally {
      loops.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync();
    }
  }

  private static void request(Socket client, int kind) throws IOException {
    client.getOutputStream().write(kind);
    assertThat(client.getInputStream().read()).isEqualTo(kind);
  }

  private boolean isCopiedWhenSent(Socket client) throws Exception {
    byte[] value = new byte[VALUE_BYTES];
    random.nextBytes(value);
    request(client, ANNOUNCE_VALUE);
    client.getOutputStream().write(value);
    Received received = values.poll(10, TimeUnit.SECONDS);
    assertThat(received.value().toByteArray()).isEqualTo(value);
    received.value().release();
    return received.wasCopied();
  }

  /** Echoes single bytes, and receives a large value after each announcement. */
  private final class Receiver extends ChannelInboundHandlerAdapter {
    private PagedBytes arriving;
    private boolean wasCopied;

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
      ReceiveBuffers.install(context.channel(), () -> arriving);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      ByteBuf bytes = (ByteBuf) message;
      if (arriving == null) {
        arriving = bytes.getByte(0) == ANNOUNCE_VALUE ? PagedBytes.expecting(VALUE_BYTES) : null;
        wasCopied = false;
        context.writeAndFlush(bytes);
        return;
      }
      wasCopied |= !(bytes instanceof PagesBuf);
      ReceiveBuffers.fill(bytes, arriving);
      bytes.release();
      if (arriving.isComplete()) {
        values.add(new Received(arriving, wasCopied));
        arriving = null;
      }
    }
  }
}
