package io.vedette.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.unix.UnixChannel;
import io.vedette.transport.SocketHandoffChannel.Arrival;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@EnabledOnOs(value = OS.LINUX, disabledReason = "the native transports need Linux")
class SocketHandoffChannelTest {
  private static final int NOBODY = 65534;

  /** The receiving process reads what the client sent during the handoff. */
  @ParameterizedTest
  @EnumSource(names = {"IO_URING", "EPOLL"})
  void aConnectionSurvivesAHandoff(Transport transport) throws Exception {
    assumeTrue(transport.isAvailable(), transport + " is not available on this machine");
    EventLoopGroup loops = transport.newEventLoops(1, "test");
    BlockingQueue<Channel> accepted = new ArrayBlockingQueue<>(1);
    try (SocketHandoffChannel.Listener acceptor =
            SocketHandoffChannel.open(transport).orElseThrow();
        SocketHandoffChannel from = SocketHandoffChannel.to(acceptor.path());
        SocketHandoffChannel to = acceptor.await(60_000).orElseThrow()) {
      Channel port =
          transport
              .listener(loops)
              .childHandler(new Waiter(accepted))
              .bind("127.0.0.1", 0)
              .sync()
              .channel();
      try (Socket client =
          new Socket("127.0.0.1", ((InetSocketAddress) port.localAddress()).getPort())) {
        Channel first = accepted.poll(60, TimeUnit.SECONDS);
        client.getOutputStream().write('a');
        assertThat(client.getInputStream().read()).isEqualTo('a');
        first.config().setAutoRead(false);
        loops.schedule(() -> {}, 10, TimeUnit.MILLISECONDS).sync();
        byte[] about = "somebody".getBytes(StandardCharsets.US_ASCII);
        from.send(((UnixChannel) first).fd().intValue(), about);
        client.getOutputStream().write('b');
        first.close().sync();
        Arrival arrival = to.receive().orElseThrow();
        assertThat(arrival.about()).isEqualTo(about);
        Channel second = transport.adopt(arrival.descriptor());
        second.pipeline().addLast(new Waiter(accepted));
        loops.register(second).sync();
        assertThat(client.getInputStream().read()).isEqualTo('b');
        assertThat(second.remoteAddress())
            .isEqualTo(new InetSocketAddress("127.0.0.1", client.getLocalPort()));
      }
    } finally {
      loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
    }
  }

  @Test
  void distinguishesEndOfStreamFromNoInput() throws Exception {
    try (SocketHandoffChannel.Listener acceptor =
        SocketHandoffChannel.open(Transport.best()).orElseThrow()) {
      SocketHandoffChannel from = SocketHandoffChannel.to(acceptor.path());
      try (SocketHandoffChannel to = acceptor.await(60_000).orElseThrow()) {
        from.close();
        assertThat(to.receive()).isEmpty();
      }
    }
  }

  @Test
  void refusesAHandoffToAnotherUsersProcess() throws Exception {
    assumeTrue("root".equals(System.getProperty("user.name")), "only root can give files away");
    try (SocketHandoffChannel.Listener acceptor =
        SocketHandoffChannel.open(Transport.best()).orElseThrow()) {
      Files.setAttribute(acceptor.path(), "unix:uid", NOBODY);
      assertThatThrownBy(() -> SocketHandoffChannel.to(acceptor.path()))
          .hasMessageContaining("another user");
    }
  }

  /** Echoes its input. */
  private static final class Waiter extends ChannelInboundHandlerAdapter {
    private final BlockingQueue<Channel> channels;

    Waiter(BlockingQueue<Channel> channels) {
      this.channels = channels;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
      channels.add(context.channel());
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      context.writeAndFlush((ByteBuf) message);
    }
  }
}
