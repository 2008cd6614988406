package io.vedette.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SharedPortTest {
  private static final int CLIENTS = 200;

  @ParameterizedTest
  @EnumSource
  void replacingAListenerLosesNoConnection(Transport transport) throws Exception {
    assumeTrue(transport.isAvailable(), transport + " is not available on this machine");
    EventLoopGroup loops = transport.newEventLoops(1, "test");
    try {
      Channel port = listener(transport, loops, 0).bind("127.0.0.1", 0).sync().channel();
      for (int process = 1; process <= 3; process++) {
        SocketAddress address = port.localAddress();
        assertThat(countOf(process - 1, address)).isEqualTo(CLIENTS);
        ServerBootstrap next = listener(transport, loops, process);
        SharedPort.share(transport, next);
        if (process == 1) {
          assertThatThrownBy(() -> next.bind(address).sync())
              .as("before the other one allows it")
              .isInstanceOfAny(BindException.class, IOException.class);
        }
        SharedPort.allow(port);
        Channel younger = next.bind(address).sync().channel();
        SharedPort.preferNewerListener(younger);
        assertThat(countOf(process, address))
            .isGreaterThanOrEqualTo(transport == Transport.NIO ? 1 : CLIENTS);
        port.close().sync();
        // NIO closes the socket only on the event loop's next select.
        loops.schedule(() -> {}, 20, TimeUnit.MILLISECONDS).sync();
        port = younger;
      }
      ServerBootstrap stranger = listener(transport, loops, 9);
      SocketAddress address = port.localAddress();
      assertThatThrownBy(() -> stranger.bind(address).sync())
          .as("whoever does not ask for it shares no port")
          .isInstanceOfAny(BindException.class, IOException.class);
    } finally {
      loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
    }
  }

  private static ServerBootstrap listener(Transport transport, EventLoopGroup loops, int process) {
    return transport.listener(loops).childHandler(new Greeter(process));
  }

  /** Connects several clients and counts those that this process serves. */
  private static int countOf(int process, SocketAddress address) throws IOException {
    int count = 0;
    for (int i = 0; i < CLIENTS; i++) {
      try (Socket client = new Socket("127.0.0.1", ((InetSocketAddress) address).getPort())) {
        count += client.getInputStream().read() == process ? 1 : 0;
      }
    }
    return count;
  }

  @Sharable
  private static final class Greeter extends ChannelInboundHandlerAdapter {
    private final int process;

    Greeter(int process) {
      this.process = process;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
      context
          .writeAndFlush(Unpooled.wrappedBuffer(new byte[] {(byte) process}))
          .addListener(ChannelFutureListener.CLOSE);
    }
  }
}
