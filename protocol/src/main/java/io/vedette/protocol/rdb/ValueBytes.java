package io.vedette.protocol.rdb;

import java.io.ByteArrayOutputStream;

/** Captures the serialized bytes of a value while its decoder reads them. */
final class ValueBytes {
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private int from;

  /** Starts capturing a value at this input position. */
  void begin(int typeByte, int position) {
    bytes.reset();
    bytes.write(typeByte);
    from = position;
  }

  /** Updates the capture position after the input buffer was compacted. */
  void resumeAt(int position) {
    from = position;
  }

  /** Captures the input up to this position. */
  void keep(RdbInput in, int until) {
    bytes.write(in.buffer(), from, until - from);
  }

  byte[] payload(int version) {
    return DumpPayload.withFooter(bytes.toByteArray(), version);
  }
}
