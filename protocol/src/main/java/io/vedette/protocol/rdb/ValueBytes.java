package io.vedette.protocol.rdb;

import java.io.ByteArrayOutputStream;

/** Keeps the bytes of one value as its decoder passes over them. */
final class ValueBytes {
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private int from;

  /** A value of this type begins at this position of the input. */
  void begin(int typeByte, int position) {
    bytes.reset();
    bytes.write(typeByte);
    from = position;
  }

  /** The input has moved its bytes; the value goes on here. */
  void resumeAt(int position) {
    from = position;
  }

  /** The value has been read up to this position. */
  void keep(RdbInput in, int until) {
    bytes.write(in.buffer(), from, until - from);
  }

  byte[] payload(int version) {
    return DumpPayload.withFooter(bytes.toByteArray(), version);
  }
}
