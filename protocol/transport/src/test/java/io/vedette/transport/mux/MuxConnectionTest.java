package io.vedette.transport.mux;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.transport.Transport;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class MuxConnectionTest {
  private static final int PATIENCE_SECONDS = 60;

  private final MuxPorts muxPorts = new MuxPorts();
  private final BlockingQueue<End> accepted = new LinkedBlockingQueue<>();
  private final ChannelGroup sockets = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
  private Transport transport;
  private EventLoopGroup loops;
  private EventLoop here;
  private EventLoop there;
  private Dialer dialer;

  /** Overrides the negotiation reply: empty to close the connection, null for the normal reply. */
  private volatile String forcedAnswer;

  private void start(Transport chosen) {
    transport = chosen;
    loops = transport.newEventLoops(2, "test");
    here = loops.next();
    there = loops.next();
    dialer = new Dialer(transport, here);
    muxPorts.setAcceptsMuxes(true);
  }

  @AfterEach
  void stop() throws InterruptedException {
    if (loops != null) {
      sockets.close().await();
      loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
    }
  }

  @ParameterizedTest
  @EnumSource
  void manyConnectionsShareOneSocketAndNothingIsMixed(Transport chosen) throws Exception {
    assumeTrue(chosen.isAvailable(), chosen + " is not available on this machine");
    start(chosen);
    List<Pair> pairs = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      pairs.add(connect(listen()));
    }
    assertThat(pairs.stream().map(pair -> pair.near.channel().parent()).distinct())
        .doesNotContainNull()
        .hasSize(1);
    for (int i = 0; i < pairs.size(); i++) {
      pairs.get(i).near.send(bytes(i, 3 * MuxStream.WINDOW_BYTES + i), i);
      pairs.get(i).far.send(bytes(-i, 100_000 * i + 1), i);
    }
    for (int i = 0; i < pairs.size(); i++) {
      pairs.get(i).far.expect(bytes(i, 3 * MuxStream.WINDOW_BYTES + i));
      pairs.get(i).near.expect(bytes(-i, 100_000 * i + 1));
    }
  }

  @Test
  void eachEndKnowsThePortThatWasDialled() throws Exception {
    start(Transport.best());
    connect(listen());
    int port = listen();
    Pair second = connect(port);
    assertThat(((InetSocketAddress) second.near.channel().remoteAddress()).getPort())
        .isEqualTo(port);
    assertThat(((InetSocketAddress) second.far.channel().localAddress()).getPort()).isEqualTo(port);
  }

  @Test
  void aSlowReaderBlocksOnlyItsOwnPeer() throws Exception {
    start(Transport.best());
    Pair slow = connect(listen());
    Pair quick = connect(listen());
    on(there, () -> slow.far.channel().config().setAutoRead(false));
    byte[] much = bytes(1, 2 * MuxStream.WINDOW_BYTES);
    ChannelFuture sent = slow.near.channel().writeAndFlush(Unpooled.wrappedBuffer(much));
    quick.near.send(bytes(2, 4 * MuxStream.WINDOW_BYTES), 2);
    quick.far.expect(bytes(2, 4 * MuxStream.WINDOW_BYTES));
    assertThat(sent.isDone()).isFalse();
    assertThat(slow.near.channel().isWritable()).isFalse();
    assertThat(on(there, slow.far.received::size)).isZero();

    on(there, () -> slow.far.channel().config().setAutoRead(true));
    slow.far.expect(much);
  }

  @Test
  void dataSentBeforeACloseIsDeliveredBeforeTheClose() throws Exception {
    start(Transport.best());
    Pair leaving = connect(listen());
    Pair staying = connect(listen());
    on(there, () -> leaving.far.channel().config().setAutoRead(false));
    leaving
        .near
        .channel()
        .writeAndFlush(Unpooled.wrappedBuffer(bytes(1, 50_000)))
        .addListener(ChannelFutureListener.CLOSE);
    await(leaving.near.ended);
    staying.near.send(bytes(2, 1), 2);
    staying.far.expect(bytes(2, 1));
    assertThat(leaving.far.ended).isNotDone();

    // These bytes will never be read, so they must not block the sender.
    ChannelFuture unread =
        leaving
            .far
            .channel()
            .writeAndFlush(Unpooled.wrappedBuffer(new byte[2 * MuxStream.WINDOW_BYTES]));
    assertThat(unread.await(PATIENCE_SECONDS, TimeUnit.SECONDS)).isTrue();
    on(there, () -> leaving.far.channel().config().setAutoRead(true));
    assertThat(await(leaving.far.ended)).isEqualTo(bytes(1, 50_000));
    assertThat(staying.far.ended).isNotDone();
  }

  @Test
  void aConnectionClosesWithItsLastStreamAndViceVersa() throws Exception {
    start(Transport.best());
    int port = listen();
    Pair only = connect(port);
    only.far.channel().close();
    await(only.near.ended);
    Channel socket = only.far.channel().parent();
    assertThat(socket.closeFuture().await(PATIENCE_SECONDS, TimeUnit.SECONDS)).isTrue();

    List<Pair> later = List.of(connect(port), connect(listen()));
    later.getFirst().far.channel().parent().close();
    for (Pair pair : later) {
      await(pair.near.ended);
      await(pair.far.ended);
    }
    assertThat(connect(port).near.channel().isActive()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"+NO\r\n", "-ERR unknown subcommand 'TRUNK'. Try VEDETTE HELP.\r\n"})
  void fallsBackToAPlainConnectionIfMultiplexingIsRefused(String answer) throws Exception {
    start(Transport.best());
    forcedAnswer = answer;
    Pair plain = connect(listen());
    assertThat(plain.near.channel()).isNotInstanceOf(MuxStream.class);
    plain.near.send(bytes(1, 100), 1);
    plain.far.expect(bytes(1, 100));
  }

  @Test
  void reportsAnUnansweredNegotiation() throws Exception {
    start(Transport.best());
    forcedAnswer = "";
    End near = dial(listen());
    assertThat(await(near.failure)).isNotEmpty();
    assertThat(near.active).isNotDone();
  }

  @Test
  void aStreamToAClosedPortIsClosed() throws Exception {
    start(Transport.best());
    try (Socket socket = muxTo(listen())) {
      socket.getOutputStream().write(frame(MuxFrame.OPEN.ordinal(), 7, 1));
      assertThat(socket.getInputStream().readNBytes(MuxFrame.HEAD_BYTES))
          .isEqualTo(frame(MuxFrame.END.ordinal(), 7, 0));
    }
  }

  @Test
  void invalidFramesCloseTheConnection() throws Exception {
    start(Transport.best());
    int port = listen();
    for (byte[] wrong :
        List.of(
            "PING\r\nPING\r\n".getBytes(US_ASCII),
            frame(MuxFrame.OPEN.ordinal(), 1, port),
            frame(MuxFrame.DATA.ordinal(), 1, -1),
            frame(MuxFrame.DATA.ordinal(), 1, MuxStream.WINDOW_BYTES + 1),
            frame(MuxFrame.CREDIT.ordinal(), 1, 1))) {
      try (Socket socket = muxTo(port)) {
        socket.getOutputStream().write(frame(MuxFrame.OPEN.ordinal(), 1, port));
        End far = accepted.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
        socket.getOutputStream().write(wrong);
        assertThat(await(far.ended)).isEmpty();
        assertThat(socket.getInputStream().readAllBytes()).isEmpty();
      }
    }
  }

  private static byte[] frame(int kind, int muxStream, int number) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeByte(kind);
    out.writeInt(muxStream);
    out.writeInt(number);
    return bytes.toByteArray();
  }

  private static Socket muxTo(int port) throws IOException {
    Socket socket = new Socket("127.0.0.1", port);
    socket.setSoTimeout(PATIENCE_SECONDS * 1000);
    socket.getOutputStream().write('?');
    for (int next = 0; next != '\n' && next >= 0; ) {
      next = socket.getInputStream().read();
    }
    return socket;
  }

  private static byte[] bytes(int seed, int length) {
    byte[] bytes = new byte[length];
    new Random(seed).nextBytes(bytes);
    return bytes;
  }

  private static <T> T on(EventLoop loop, Callable<T> task) throws Exception {
    return loop.submit(task).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
  }

  private static <T> T await(CompletableFuture<T> outcome) throws Exception {
    return outcome.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
  }

  private int listen() throws Exception {
    Channel listener =
        transport
            .listener(there)
            .childHandler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel socket) {
                    sockets.add(socket);
                    socket.pipeline().addLast(new Answer());
                  }
                })
            .bind("127.0.0.1", 0)
            .sync()
            .channel();
    sockets.add(listener);
    int port = ((InetSocketAddress) listener.localAddress()).getPort();
    there.submit(() -> muxPorts.open(port, this::accept)).sync();
    return port;
  }

  private void accept(Channel connection) {
    End far = new End();
    connection.pipeline().addLast(far);
    far.active.thenRun(() -> accepted.add(far));
  }

  private End dial(int port) throws Exception {
    End near = new End();
    var call =
        new Dialer.Call(
            new Endpoint("127.0.0.1", port), PATIENCE_SECONDS * 1000, "", Optional.of(new byte[0]));
    on(here, () -> dialer.dial(call, near));
    return near;
  }

  private Pair connect(int port) throws Exception {
    End near = dial(port);
    Channel channel = await(near.active);
    sockets.add(channel instanceof MuxStream ? channel.parent() : channel);
    return new Pair(near, accepted.poll(PATIENCE_SECONDS, TimeUnit.SECONDS));
  }

  private record Pair(End near, End far) {}

  /** Treats the first input as the multiplexing request, and replies to it. */
  private final class Answer extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object question) {
      ((ByteBuf) question).release();
      Channel socket = context.channel();
      Consumer<String> say = text -> socket.writeAndFlush(Unpooled.copiedBuffer(text, US_ASCII));
      if (forcedAnswer == null) {
        say.accept("+" + muxPorts.upgradeToMux(socket, this).orElseThrow() + "\r\n");
      } else if (forcedAnswer.isEmpty()) {
        socket.close();
      } else {
        socket.pipeline().remove(this);
        accept(socket);
        socket.pipeline().fireChannelActive();
        say.accept(forcedAnswer);
      }
    }
  }

  private static final class End extends ChannelInboundHandlerAdapter implements OutboundHandler {
    final CompletableFuture<Channel> active = new CompletableFuture<>();
    final CompletableFuture<String> failure = new CompletableFuture<>();

    /** Completes with all received bytes when the connection closes. */
    final CompletableFuture<byte[]> ended = new CompletableFuture<>();

    final ByteArrayOutputStream received = new ByteArrayOutputStream();
    private final CompletableFuture<byte[]> complete = new CompletableFuture<>();
    private int expected = Integer.MAX_VALUE;

    Channel channel() {
      return active.join();
    }

    /** Sends the bytes in chunks of random size. */
    void send(byte[] bytes, int seed) {
      Random sizes = new Random(seed);
      for (int from = 0; from < bytes.length; ) {
        int to = Math.min(bytes.length, from + sizes.nextInt(1 << sizes.nextInt(19)));
        channel().writeAndFlush(Unpooled.wrappedBuffer(bytes, from, to - from));
        from = to;
      }
    }

    void expect(byte[] bytes) throws Exception {
      channel()
          .eventLoop()
          .execute(
              () -> {
                expected = bytes.length;
                look();
              });
      assertThat(Arrays.mismatch(await(complete), bytes)).as("first difference").isEqualTo(-1);
    }

    private void look() {
      if (received.size() >= expected) {
        complete.complete(received.toByteArray());
      }
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
      active.complete(context.channel());
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws IOException {
      ByteBuf bytes = (ByteBuf) message;
      bytes.readBytes(received, bytes.readableBytes());
      bytes.release();
      look();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      ended.complete(received.toByteArray());
    }

    @Override
    public void onConnectFailed(String reason) {
      failure.complete(reason);
    }
  }
}
