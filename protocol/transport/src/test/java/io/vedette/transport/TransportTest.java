package io.vedette.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TransportTest {
  @Test
  void selectsTheFirstAvailableTransport() {
    Transport best = Transport.best();
    assertThat(best.isAvailable()).isTrue();
    for (Transport transport : Transport.values()) {
      if (transport == best) {
        break;
      }
      assertThat(transport.isAvailable()).isFalse();
    }
  }

  @Test
  void anUnknownNameIsRefused() {
    assertThatThrownBy(() -> Transport.named("carrier-pigeon"))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("carrier-pigeon");
    assertThat(Transport.named("NIO")).isEqualTo(Transport.NIO);
  }

  @ParameterizedTest
  @EnumSource
  void echoesALargePayloadUnchanged(Transport transport) throws Exception {
    assumeTrue(transport.isAvailable(), transport + " is not available on this machine");
    byte[] sent = new byte[5_000_000];
    new Random(1).nextBytes(sent);
    var loops = transport.newEventLoops(1, "test");
    try {
      Channel server =
          transport.listener(loops).childHandler(new Echo()).bind("127.0.0.1", 0).sync().channel();
      var answer = new CompletableFuture<byte[]>();
      Channel client =
          transport
              .connector(loops)
              .handler(new Receiver(sent.length, answer))
              .connect(server.localAddress())
              .sync()
              .channel();
      client.writeAndFlush(Unpooled.wrappedBuffer(sent));
      assertThat(answer.get(60, TimeUnit.SECONDS)).isEqualTo(sent);
    } finally {
      loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
    }
  }

  @ParameterizedTest
  @EnumSource
  void anIdleLoopWakesForAScheduledTask(Transport transport) throws Exception {
    assumeTrue(transport.isAvailable(), transport + " is not available on this machine");
    var loops = transport.newEventLoops(1, "test");
    try {
      var ran = new CompletableFuture<Void>();
      loops.execute(() -> loops.schedule(() -> ran.complete(null), 20, TimeUnit.MILLISECONDS));
      ran.get(60, TimeUnit.SECONDS);
    } finally {
      loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
    }
  }

  @ParameterizedTest
  @EnumSource
  void shutdownDuringTasksClosesSockets(Transport transport) throws Exception {
    assumeTrue(transport.isAvailable(), transport + " is not available on this machine");
    // With io_uring, the closing of the sockets races with that of the ring.
    for (int i = 0; i < 20; i++) {
      assertShutdownClosesASocket(transport);
    }
  }

  private static void assertShutdownClosesASocket(Transport transport) throws Exception {
    var loops = transport.newEventLoops(1, "test");
    Channel server =
        transport.listener(loops).childHandler(new Echo()).bind("127.0.0.1", 0).sync().channel();
    try (Socket client = new Socket()) {
      client.connect(server.localAddress());
      client.setSoTimeout(60_000);
      client.getOutputStream().write(7);
      assertThat(client.getInputStream().read()).isEqualTo(7);
      loops.execute(() -> loops.shutdownGracefully(0, 1, TimeUnit.SECONDS));
      assertThat(client.getInputStream().read()).isEqualTo(-1);
    }
    loops.terminationFuture().sync();
  }

  /** The clients send several times the buffer ring's capacity before the first read. */
  @Test
  void anExhaustedBufferRingNeitherLosesNorMixesData() throws Exception {
    Transport transport = Transport.best();
    var loops = transport.newEventLoops(1, "test");
    try {
      Channel server =
          transport.listener(loops).childHandler(new Echo()).bind("127.0.0.1", 0).sync().channel();
      Map<Channel, byte[]> sent = new HashMap<>();
      Map<Channel, CompletableFuture<byte[]>> answers = new HashMap<>();
      for (int i = 0; i < 200; i++) {
        byte[] bytes = new byte[100_000 + i];
        new Random(i).nextBytes(bytes);
        var answer = new CompletableFuture<byte[]>();
        Channel client =
            transport
                .connector(loops)
                .handler(new Receiver(bytes.length, answer))
                .connect(server.localAddress())
                .sync()
                .channel();
        sent.put(client, bytes);
        answers.put(client, answer);
      }
      loops.execute(() ->
          sent.forEach((client, bytes) -> client.writeAndFlush(Unpooled.wrappedBuffer(bytes))));
      for (Channel client : sent.keySet()) {
        assertThat(answers.get(client).get(60, TimeUnit.SECONDS)).isEqualTo(sent.get(client));
      }
    } finally {
      loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
    }
  }

  /** The sender outpaces the reader, so input is always available. */
  @ParameterizedTest
  @EnumSource
  void aFloodOfInputHoldsUpNoTask(Transport transport) throws Exception {
    assumeTrue(transport.isAvailable(), transport + " is not available on this machine");
    int megabytes = 64;
    var loops = transport.newEventLoops(1, "test");
    try {
      SlowReader reader = new SlowReader((long) megabytes << 20);
      Channel server =
          transport.listener(loops).childHandler(reader).bind("127.0.0.1", 0).sync().channel();
      try (Socket sender = new Socket()) {
        sender.connect(server.localAddress());
        byte[] megabyte = new byte[1 << 20];
        for (int i = 0; i < megabytes; i++) {
          sender.getOutputStream().write(megabyte);
        }
        assertThat(reader.maxBeforeATask.get(60, TimeUnit.SECONDS)).isLessThan(5L << 20);
      }
    } finally {
      loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
    }
  }

  /** Keeps a task queued, and measures how many bytes arrive before it runs. */
  private static final class SlowReader extends ChannelInboundHandlerAdapter {
    final CompletableFuture<Long> maxBeforeATask = new CompletableFuture<>();
    private long missing;
    private long sinceTask;
    private long maximum;

    SlowReader(long expected) {
      missing = expected;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      ByteBuf bytes = (ByteBuf) message;
      if (sinceTask == 0) {
        context.executor().execute(() -> sinceTask = 0);
      }
      sinceTask += bytes.readableBytes();
      missing -= bytes.readableBytes();
      maximum = Math.max(maximum, sinceTask);
      bytes.forEachByte(value -> value == 0);
      bytes.release();
      if (missing == 0) {
        maxBeforeATask.complete(maximum);
      }
    }
  }

  @ChannelHandler.Sharable
  private static final class Echo extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      context.writeAndFlush(message);
    }
  }

  private static final class Receiver extends ChannelInboundHandlerAdapter {
    private final int expected;
    private final CompletableFuture<byte[]> answer;
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();

    Receiver(int expected, CompletableFuture<byte[]> answer) {
      this.expected = expected;
      this.answer = answer;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws IOException {
      ByteBuf bytes = (ByteBuf) message;
      bytes.readBytes(received, bytes.readableBytes());
      bytes.release();
      if (received.size() >= expected) {
        answer.complete(received.toByteArray());
      }
    }
  }
}
