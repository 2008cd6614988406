package io.vedette.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;
import io.vedette.runtime.process.MemberContext;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;

/** Cuts an embedded member off from the network at the moment that it halts. */
@ChannelHandler.Sharable
final class HaltGate extends ChannelDuplexHandler implements FaultPoints.Network {
  private final MemberContext member;

  HaltGate(MemberContext member) {
    this.member = member;
  }

  @Override
  public <C extends Channel> ChannelFactory<C> connecting(ChannelFactory<C> factory) {
    return () -> {
      C channel = factory.newChannel();
      channel.pipeline().addFirst(this);
      return channel;
    };
  }

  @Override
  public <C extends Channel> ChannelFactory<C> accepting(ChannelFactory<C> factory) {
    return connecting(factory);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (message instanceof Channel accepted) {
      accepted.pipeline().addFirst(this);
    } else if (member.isHalted()) {
      ReferenceCountUtil.release(message);
      return;
    }
    context.fireChannelRead(message);
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    if (member.isHalted()) {
      ReferenceCountUtil.release(message);
      promise.trySuccess();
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
    } else {
      context.connect(remote, local, promise);
    }
  }
}
