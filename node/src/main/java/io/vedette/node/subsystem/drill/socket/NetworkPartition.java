package io.vedette.node.subsystem.drill.socket;

import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.ConnectTimeoutException;
import io.netty.util.ReferenceCountUtil;
import io.vedette.transport.FaultPoints;
import java.net.SocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Simulates a network partition by dropping all traffic to and from this process for a limited
 * time. Connections that lost data are closed when the partition ends.
 */
public final class NetworkPartition implements FaultPoints.Network {
  /** How long a connection attempt takes to fail during a partition. */
  private static final int CONNECT_MS = 1_000;

  private static volatile long untilNs = System.nanoTime();

  public static void begin(long ms) {
    untilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
  }

  private static long leftNs() {
    return untilNs - System.nanoTime();
  }

  @Override
  public <C extends Channel> ChannelFactory<C> connecting(ChannelFactory<C> factory) {
    return with(factory, Line::new);
  }

  @Override
  public <C extends Channel> ChannelFactory<C> accepting(ChannelFactory<C> factory) {
    return with(factory, Door::new);
  }

  private static <C extends Channel> ChannelFactory<C> with(
      ChannelFactory<C> factory, Supplier<ChannelHandler> first) {
    return () -> {
      C channel = factory.newChannel();
      channel.pipeline().addFirst(first.get());
      return channel;
    };
  }

  /** Installs the partition handler on each accepted channel. */
  private static final class Door extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
      ((Channel) accepted).pipeline().addFirst(new Line());
      context.fireChannelRead(accepted);
    }
  }

  /** Drops traffic during a partition, and closes the connection afterwards. */
  private static final class Line extends ChannelDuplexHandler {
    private boolean isBroken;

    private boolean loses(ChannelHandlerContext context, Object message) {
      long leftNs = leftNs();
      if (leftNs <= 0 && !isBroken) {
        return false;
      }
      ReferenceCountUtil.release(message);
      if (!isBroken) {
        isBroken = true;
        context.executor().schedule(() -> context.close(), leftNs, TimeUnit.NANOSECONDS);
      }
      return true;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      if (!loses(context, message)) {
        context.fireChannelRead(message);
      }
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
      if (loses(context, message)) {
        promise.trySuccess();
      } else {
        context.write(message, promise);
      }
    }

    @Override
    public void connect(
        ChannelHandlerContext context,
        SocketAddress remote,
        SocketAddress local,
        ChannelPromise promise) {
      if (leftNs() <= 0) {
        context.connect(remote, local, promise);
        return;
      }
      context
          .executor()
          .schedule(
              () -> promise.tryFailure(new ConnectTimeoutException("network disabled by a drill")),
              CONNECT_MS,
              TimeUnit.MILLISECONDS);
    }

    /** Delays the close until the partition ends, so that the peer does not see it. */
    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
      long leftNs = leftNs();
      if (leftNs <= 0) {
        context.close(promise);
      } else {
        context.executor().schedule(() -> context.close(promise), leftNs, TimeUnit.NANOSECONDS);
      }
    }
  }
}
