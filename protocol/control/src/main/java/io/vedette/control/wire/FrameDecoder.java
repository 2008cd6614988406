package io.vedette.control.wire;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.TooLongFrameException;
import java.util.List;

/**
 * Splits a control connection's bytes into frames, each a {@code byte[]}. Until the peer is
 * admitted, frames are limited to {@link ControlFrames#MAX_GREETING_BYTES}.
 */
final class FrameDecoder extends ByteToMessageDecoder {
  private int maxBytes = ControlFrames.MAX_GREETING_BYTES;

  /** Lifts the handshake frame size limit after the peer has authenticated. */
  void markAuthenticated() {
    maxBytes = ControlFrames.MAX_BYTES;
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (in.readableBytes() < ControlFrames.LENGTH_BYTES) {
      return;
    }
    long length = in.getUnsignedInt(in.readerIndex());
    if (length > maxBytes) {
      in.skipBytes(in.readableBytes());
      throw new TooLongFrameException("frame is too long: " + length + " bytes");
    }
    if (in.readableBytes() - ControlFrames.LENGTH_BYTES >= length) {
      byte[] frame = new byte[in.readInt()];
      in.readBytes(frame);
      out.add(frame);
    }
  }
}
