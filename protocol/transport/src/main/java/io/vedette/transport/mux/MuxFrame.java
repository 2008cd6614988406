package io.vedette.transport.mux;

import io.netty.buffer.ByteBuf;

/**
 * The frame types of a multiplexed connection. A frame header has one byte for the type, a 32-bit
 * stream id, and a 32-bit argument whose meaning depends on the type.
 */
enum MuxFrame {
  /** Sent by the connecting side: opens a new stream to the port with this number. */
  OPEN,
  /** This many bytes of the stream follow. */
  DATA,
  /** Flow control: this many bytes of the stream were read, so as many more may be sent. */
  CREDIT,
  /** The stream is closed in both directions. */
  END;

  static final int HEAD_BYTES = 9;

  private static final MuxFrame[] ALL = values();

  /** Returns null for an unknown frame type. */
  static MuxFrame of(byte kind) {
    return kind >= 0 && kind < ALL.length ? ALL[kind] : null;
  }

  void write(ByteBuf out, int muxStream, int number) {
    out.writeByte(ordinal()).writeInt(muxStream).writeInt(number);
  }
}
