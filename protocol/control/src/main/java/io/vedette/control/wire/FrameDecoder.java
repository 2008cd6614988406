package io.vedette.control.wire;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.codec.TooLongFrameException;
import java.nio.ByteOrder;

/**
 * Splits a control connection's bytes into frames. Until the peer is admitted, frames are limited
 * to {@link ControlFrames#MAX_GREETING_BYTES}.
 */
final class FrameDecoder extends LengthFieldBasedFrameDecoder {
  private boolean isKnown;

  FrameDecoder() {
    super(ControlFrames.MAX_BYTES, 0, ControlFrames.LENGTH_BYTES, 0, ControlFrames.LENGTH_BYTES);
  }

  /** Lifts the handshake frame size limit after the peer has authenticated. */
  void markAuthenticated() {
    isKnown = true;
  }

  @Override
  protected long getUnadjustedFrameLength(ByteBuf in, int offset, int length, ByteOrder order) {
    long bytes = super.getUnadjustedFrameLength(in, offset, length, order);
    if (!isKnown && bytes > ControlFrames.MAX_GREETING_BYTES) {
      throw new TooLongFrameException("handshake frame is too long: " + bytes + " bytes");
    }
    return bytes;
  }
}
