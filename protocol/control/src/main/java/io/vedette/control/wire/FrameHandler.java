package io.vedette.control.wire;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.SslHandler;
import io.vedette.control.message.MalformedMessageException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives the frames of a control connection, skipping malformed ones. */
abstract class FrameHandler extends ChannelInboundHandlerAdapter {
  private static final Logger LOG = LoggerFactory.getLogger("Control");

  private static final int MAX_FLUSHES = 64;

  private String lastLoggedError = "";

  /** Handles a frame of any kind, known or not. */
  abstract void onFrame(Channel channel, byte[] frame);

  /** Appends this handler, and the handlers that it depends on, to the pipeline. */
  final void addTo(ChannelPipeline pipeline) {
    // Frames written in one iteration of the event loop share a TLS record and a system call.
    pipeline.addLast(new FlushConsolidationHandler(MAX_FLUSHES, true), new FrameDecoder(), this);
  }

  /** Returns whether the frames that arrive are encrypted, and thus come from a member. */
  static boolean isEncrypted(Channel channel) {
    return channel.pipeline().get(SslHandler.class) != null;
  }

  static void markAuthenticated(Channel channel) {
    channel.pipeline().get(FrameDecoder.class).markAuthenticated();
  }

  static void write(Channel channel, byte[] frame) {
    channel.writeAndFlush(withLength(channel, frame));
  }

  static ByteBuf withLength(Channel channel, byte[] frame) {
    ByteBuf out = channel.alloc().buffer(ControlFrames.LENGTH_BYTES + frame.length);
    return out.writeInt(frame.length).writeBytes(frame);
  }

  @Override
  public final void channelRead(ChannelHandlerContext context, Object frame) {
    try {
      onFrame(context.channel(), (byte[]) frame);
    } catch (MalformedMessageException e) {
      // The frame may come from another release. Later frames can still be valid.
      if (!lastLoggedError.equals(e.getMessage())) {
        lastLoggedError = e.getMessage();
        LOG.warn(
            "Ignoring malformed messages from {}: {}",
            context.channel().remoteAddress(),
            lastLoggedError);
      }
    }
  }
}
