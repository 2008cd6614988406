package io.vedette.control.wire;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Forwards bytes from one connection to another, with backpressure. A pair of relays connects a
 * peer that uses Akka remoting to this process's remoting endpoint.
 */
final class RemotingRelay extends ChannelInboundHandlerAdapter {
  private final Channel target;

  RemotingRelay(Channel target) {
    this.target = target;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) {
    target.writeAndFlush(bytes);
    context.channel().config().setAutoRead(target.isWritable());
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    target.config().setAutoRead(context.channel().isWritable());
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    target.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    context.close();
  }
}
