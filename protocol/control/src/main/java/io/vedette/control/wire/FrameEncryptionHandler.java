package io.vedette.control.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.security.GeneralSecurityException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Netty handler that encrypts outgoing frames and decrypts incoming ones. It closes the
 * connection if a frame fails authentication.
 */
final class FrameEncryptionHandler extends ChannelDuplexHandler {
  private static final Logger LOG = LoggerFactory.getLogger("Control");

  private final EncryptedSession session;

  FrameEncryptionHandler(EncryptedSession session) {
    this.session = session;
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise written) {
    ByteBuf frame = (ByteBuf) message;
    frame.skipBytes(ControlFrames.LENGTH_BYTES);
    byte[] encrypted = session.encrypt(bytes(frame));
    context.write(FrameHandler.withLength(context.channel(), encrypted), written);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (!context.channel().isActive()) {
      ((ByteBuf) message).release();
      return;
    }
    try {
      context.fireChannelRead(Unpooled.wrappedBuffer(session.decrypt(bytes((ByteBuf) message))));
    } catch (GeneralSecurityException e) {
      LOG.warn(
          "Closed the control connection with {}: a frame failed authentication"
              + " (modified, replayed, or not sent by a cluster member)",
          context.channel().remoteAddress());
      context.close();
    }
  }

  private static byte[] bytes(ByteBuf frame) {
    byte[] bytes = new byte[frame.readableBytes()];
    frame.readBytes(bytes);
    frame.release();
    return bytes;
  }
}
