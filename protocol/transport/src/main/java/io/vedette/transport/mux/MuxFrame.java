package io.vedette.transport.mux;

import io.netty.buffer.ByteBuf;

/**
 * The frame types of a multiplexed connection. A frame header has one byte for the type, a 32-bit
 * stream id, and a 32-bit argument whose meaning depends on the type.
 */
enum MuxFrame {
  /** From the side that dialled: a new branch, to the door with that number. */
  OPEN,
  /** So many bytes of the branch follow. */
  DATA,
  /** So many of its bytes were read, and as many more may come. */
  CREDIT,
  /** The branch is closed: nothing more comes, and nothing is read. */
  END;

  static final int HEAD_BYTES = 9;

  private static final MuxFrame[] ALL = values();

  /** Null if there is no such kind. */
  static MuxFrame of(byte kind) {
    return kind >= 0 && kind < ALL.length ? ALL[kind] : null;
  }

  void write(ByteBuf out, int muxStream, int number) {
    out.writeByte(ordinal()).writeInt(muxStream).writeInt(number);
  }
}
