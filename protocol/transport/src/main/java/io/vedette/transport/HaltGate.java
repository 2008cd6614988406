package io.vedette.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;
import io.vedette.runtime.process.EmbeddedContext;
import io.vedette.runtime.process.MemberFaults;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;

/**
 * Applies the state of an embedded member to one of its connections. It drops all traffic from the
 * moment that the member halts, and passes it to {@link HeldTraffic} during an injected fault.
 */
final class HaltGate extends ChannelDuplexHandler {
  private final EmbeddedContext member;
  private final MemberFaults faults;

  /** Null until a fault first affects this connection. */
  private HeldTraffic held;

  HaltGate(EmbeddedContext member) {
    this.member = member;
    this.faults = member.faults();
  }

  /** Returns the hooks that give each connection of a member a gate. */
  static FaultPoints.Network of(EmbeddedContext member) {
    return new FaultPoints.Network() {
      @Override
      public <C extends Channel> ChannelFactory<C> connecting(ChannelFactory<C> factory) {
        return () -> {
          C channel = factory.newChannel();
          channel.pipeline().addFirst(new HaltGate(member));
          return channel;
        };
      }

      @Override
      public <C extends Channel> ChannelFactory<C> accepting(ChannelFactory<C> factory) {
        return () -> {
          C listener = factory.newChannel();
          listener.pipeline().addFirst(new Installer(member));
          return listener;
        };
      }
    };
  }

  private static final class Installer extends ChannelInboundHandlerAdapter {
    private final EmbeddedContext member;

    Installer(EmbeddedContext member) {
      this.member = member;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
      ((Channel) accepted).pipeline().addFirst(new HaltGate(member));
      context.fireChannelRead(accepted);
    }
  }

  private boolean holdsInput() {
    return faults.isIsolated() || held != null && held.blocksInput();
  }

  private boolean holdsOutput() {
    return faults.isIsolated() || faults.delayNs() > 0 || held != null && held.hasOutput();
  }

  private HeldTraffic held(ChannelHandlerContext context) {
    if (held == null) {
      held = new HeldTraffic(context, member);
    }
    return held;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (member.isHalted()) {
      ReferenceCountUtil.release(message);
    } else if (holdsInput()) {
      held(context).read((ByteBuf) message);
    } else {
      context.fireChannelRead(message);
    }
  }

  /** The end of the input is an event, which must not overtake the input. */
  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (holdsInput()) {
      held(context).event(event);
    } else {
      context.fireUserEventTriggered(event);
    }
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    if (member.isHalted()) {
      ReferenceCountUtil.release(message);
      promise.trySuccess();
    } else if (holdsOutput() && context.channel().isOpen()) {
      held(context).write(message, promise);
    } else {
      context.write(message, promise);
    }
  }

  @Override
  public void flush(ChannelHandlerContext context) {
    if (!member.isHalted()) {
      context.flush();
    }
  }

  @Override
  public void connect(
      ChannelHandlerContext context,
      SocketAddress remote,
      SocketAddress local,
      ChannelPromise promise) {
    if (member.isHalted()) {
      promise.tryFailure(new ClosedChannelException());
    } else if (holdsOutput()) {
      held(context).connect(remote, local, promise);
    } else {
      context.connect(remote, local, promise);
    }
  }

  @Override
  public void close(ChannelHandlerContext context, ChannelPromise promise) {
    if (holdsOutput() && context.channel().isActive() && !member.isHalted()) {
      held(context).close(promise);
    } else {
      context.close(promise);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    handlerRemoved(context);
    context.fireChannelInactive();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    if (held != null) {
      held.discard();
    }
  }
}
