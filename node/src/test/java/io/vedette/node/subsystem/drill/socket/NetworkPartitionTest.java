package io.vedette.node.subsystem.drill.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoopGroup;
import io.netty.util.ReferenceCountUtil;
import io.vedette.node.subsystem.drill.DrillSubsystem;
import io.vedette.transport.Transport;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class NetworkPartitionTest {
  private static final int SHORT_MS = 50;
  private static final int LONG_MS = 1_000;
  private static final int TIMEOUT_MS = 60_000;

  private final EventLoopGroup loops = Transport.NIO.newEventLoops(1, "test");

  @Sharable
  private static final class Echo extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      context.writeAndFlush(((ByteBuf) message).retain());
      ReferenceCountUtil.release(message);
    }
  }

  @AfterEach
  void end() throws InterruptedException {
    loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
  }

  @Test
  void dropsAllTrafficAndLaterClosesConnectionsThatLostData() throws Exception {
    DrillSubsystem.prepare();
    Channel server =
        Transport.NIO
            .listener(loops)
            .childHandler(new Echo())
            .bind(InetAddress.getLoopbackAddress(), 0)
            .sync()
            .channel();
    int port = ((InetSocketAddress) server.localAddress()).getPort();
    try (Socket used = new Socket(InetAddress.getLoopbackAddress(), port);
        Socket idle = new Socket(InetAddress.getLoopbackAddress(), port)) {
      used.setSoTimeout(TIMEOUT_MS);
      idle.setSoTimeout(TIMEOUT_MS);
      assertThat(answer(used, 1)).isEqualTo(1);
      assertThat(answer(idle, 2)).isEqualTo(2);
      NetworkPartition.begin(LONG_MS);
      ChannelFuture connecting =
          Transport.NIO.connector(loops).handler(new Echo()).connect(server.localAddress());
      used.setSoTimeout(SHORT_MS);
      assertThatThrownBy(() -> answer(used, 3)).isInstanceOf(SocketTimeoutException.class);
      assertThatThrownBy(connecting::sync).isInstanceOf(ConnectTimeoutException.class);
      used.setSoTimeout(TIMEOUT_MS);
      assertThat(used.getInputStream().read()).as("the end").isEqualTo(-1);
      assertThat(answer(idle, 4)).isEqualTo(4);
    }
  }

  private static int answer(Socket socket, int sent) throws Exception {
    socket.getOutputStream().write(sent);
    return socket.getInputStream().read();
  }
}
