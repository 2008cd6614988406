package io.vedette.control.wire;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.vedette.transport.Transport;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * The incoming connections that the control port relays to Akka remoting. Confined to the event
 * loop.
 */
final class RelayedConnections {
  private final Transport transport;
  private final EventLoop loop;
  private final Set<Channel> open = new HashSet<>();

  /** The address of Akka remoting; null until Akka has started. */
  private volatile InetSocketAddress remoting;

  private volatile Runnable onClosed;

  RelayedConnections(Transport transport, EventLoop loop) {
    this.transport = transport;
    this.loop = loop;
  }

  /** Sets the address of Akka remoting, and what runs when a connection ends. Thread-safe. */
  void relayTo(InetSocketAddress address, Runnable closed) {
    onClosed = closed;
    remoting = address;
  }

  boolean hasTarget() {
    return remoting != null;
  }

  /** Connects to Akka remoting, and then replaces the decoder that holds the bytes read so far. */
  void relay(ChannelHandlerContext decoder) {
    Channel caller = decoder.channel();
    open.add(caller);
    caller
        .closeFuture()
        .addListener(_ -> {
          open.remove(caller);
          onClosed.run();
        });
    caller.config().setAutoRead(false);
    transport
        .connector(loop)
        .handler(new RemotingRelay(caller))
        .connect(remoting)
        .addListener((ChannelFuture attempt) -> {
          if (attempt.isSuccess() && caller.isActive()) {
            decoder.pipeline().addLast(new RemotingRelay(attempt.channel()));
            decoder.pipeline().remove(decoder.handler());
            caller.config().setAutoRead(true);
          } else {
            attempt.channel().close();
            caller.close();
          }
        });
  }

  /**
   * Resets all relayed connections from a host, so that Akka reconnects. The relay cannot tell
   * which process a connection belongs to.
   */
  void reset(InetAddress host) {
    for (Channel each : List.copyOf(open)) {
      if (each.isActive() && Objects.equals(ControlPort.remoteHost(each), host)) {
        each.config().setOption(ChannelOption.SO_LINGER, 0);
        each.close();
      }
    }
  }
}
