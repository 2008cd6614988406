package io.vedette.transport;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.transport.tls.Tls;

/**
 * Opens outgoing connections from an event loop to servers and shard copies. Connections use TLS if
 * it is configured, and are closed when the network path fails. Confined to that loop.
 */
public final class Dialer {
  /**
   * The target and options of a connection.
   *
   * @param source the local address; empty for any
   */
  public record Call(Endpoint to, int timeoutMs, String source) {}

  private final Transport transport;
  private final EventLoop loop;

  public Dialer(Transport transport, EventLoop loop) {
    this.transport = transport;
    this.loop = loop;
  }

  /** Starts connecting. The returned action cancels the attempt or closes the connection. */
  public Runnable dial(Call call, OutboundHandler caller) {
    Bootstrap connector =
        transport
            .connector(loop)
            .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, call.timeoutMs)
            .handler(initializer(caller));
    if (!call.source.isEmpty()) {
      connector.localAddress(call.source, 0);
    }
    ChannelFuture connecting = connector.connect(call.to.host(), call.to.port());
    Channel socket = connecting.channel();
    connecting.addListener(done -> {
      if (done.isSuccess()) {
        transport.detectDeadPeer(socket);
      } else {
        loop.execute(() -> caller.onConnectFailed(String.valueOf(done.cause().getMessage())));
      }
    });
    return () -> {
      // A channel whose creation failed has no event loop and cannot be closed.
      if (socket.isRegistered()) {
        socket.close();
      }
    };
  }

  private static ChannelInitializer<Channel> initializer(OutboundHandler caller) {
    return new ChannelInitializer<>() {
      @Override
      protected void initChannel(Channel socket) {
        FileDescriptorBudget.ofProcess().addConnection(socket);
        Tls.ofMember().dial(socket, () -> ReceiveBuffers.install(socket, caller::incomplete));
        socket.pipeline().addLast(caller);
      }
    };
  }
}
