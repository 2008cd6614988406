package io.vedette.control.wire;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.vedette.control.message.MalformedMessageException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decodes the frames that arrive on a control connection, skipping malformed ones. */
abstract class FrameHandler extends SimpleChannelInboundHandler<ByteBuf> {
  private static final Logger LOG = LoggerFactory.getLogger("Control");

  private static final int MAX_FLUSHES = 64;

  /** Why the last one was passed over: the same is told once. */
  private String passedOver = "";

  /** A frame of a known or unknown kind. */
  abstract void onFrame(Channel channel, byte[] frame);

  /** Adds this handler behind one that cuts the stream into frames. */
  final void addTo(ChannelPipeline pipeline) {
    // Checks of several copies leave at one moment: one system call sends them, and wakes the peer
    // once.
    pipeline.addLast(new FlushConsolidationHandler(MAX_FLUSHES, true));
    pipeline.addLast(new FrameDecoder());
    pipeline.addLast(this);
  }

  /** Encrypts all further frames on the connection, in both directions. */
  final void startEncryption(Channel channel, EncryptedSession session) {
    channel.pipeline().addAfter(decoder(channel).name(), null, new FrameEncryptionHandler(session));
  }

  /** The other end may take part. */
  static void markAuthenticated(Channel channel) {
    ((FrameDecoder) decoder(channel).handler()).markAuthenticated();
  }

  private static ChannelHandlerContext decoder(Channel channel) {
    return channel.pipeline().context(FrameDecoder.class);
  }

  static void write(Channel channel, byte[] frame) {
    channel.writeAndFlush(withLength(channel, frame));
  }

  static ByteBuf withLength(Channel channel, byte[] frame) {
    ByteBuf out = channel.alloc().buffer(ControlFrames.LENGTH_BYTES + frame.length);
    return out.writeInt(frame.length).writeBytes(frame);
  }

  @Override
  protected final void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
    byte[] bytes = new byte[frame.readableBytes()];
    frame.readBytes(bytes);
    try {
      onFrame(context.channel(), bytes);
    } catch (MalformedMessageException e) {
      // Of another version perhaps, or damaged: the others on this connection may be well.
      if (!passedOver.equals(e.getMessage())) {
        passedOver = e.getMessage();
        LOG.warn(
            "Ignoring malformed messages from {}: {}",
            context.channel().remoteAddress(),
            passedOver);
      }
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    context.close();
  }
}
