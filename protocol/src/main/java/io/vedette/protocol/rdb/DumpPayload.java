package io.vedette.protocol.rdb;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * One value as DUMP writes it and RESTORE reads it: its type byte and RDB encoding, the RDB version
 * in two bytes and the CRC64 of all that in eight, both lowest byte first.
 */
public final class DumpPayload {
  private static final int VERSION_BYTES = 2;
  static final int FOOTER_BYTES = VERSION_BYTES + Long.BYTES;

  private DumpPayload() {}

  /**
   * Writes a payload.
   *
   * @param type the type byte of the encoding
   * @param value writes the value
   */
  public static byte[] of(int type, Consumer<RdbWriter> value) {
    return of(type, true, value);
  }

  /** The same, with long strings compressed or not. */
  public static byte[] of(int type, boolean compresses, Consumer<RdbWriter> value) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    RdbWriter out = new RdbWriter(SynchronousDraftSink.ofValue(bytes::write), compresses);
    out.writeByte(type);
    value.accept(out);
    out.flush();
    return withFooter(bytes.toByteArray(), RdbFormat.writtenVersion(type));
  }

  /** Adds version and checksum. */
  static byte[] withFooter(byte[] bytes, int version) {
    int body = bytes.length;
    byte[] payload = Arrays.copyOf(bytes, body + FOOTER_BYTES);
    put(payload, body, version, VERSION_BYTES);
    long checksum = Crc64.update(0, payload, 0, body + VERSION_BYTES);
    put(payload, body + VERSION_BYTES, checksum, Long.BYTES);
    return payload;
  }

  private static void put(byte[] bytes, int at, long value, int width) {
    for (int i = 0; i < width; i++) {
      bytes[at + i] = (byte) (value >>> 8 * i);
    }
  }

  private static long get(byte[] bytes, int at, int width) {
    long value = 0;
    for (int i = width - 1; i >= 0; i--) {
      value = value << 8 | bytes[at + i] & 0xff;
    }
    return value;
  }

  /** Whether these bytes are a payload of a known version that nothing happened to. */
  public static boolean isIntact(byte[] bytes, int offset, int length) {
    if (length < FOOTER_BYTES) {
      return false;
    }
    int footer = offset + length - FOOTER_BYTES;
    long checksum = Crc64.update(0, bytes, offset, length - Long.BYTES);
    int version = version(bytes, offset, length);
    return RdbDialect.of(version).reads(version)
        && get(bytes, footer + VERSION_BYTES, Long.BYTES) == checksum;
  }

  /** The RDB version of an {@linkplain #isIntact intact} payload. */
  public static int version(byte[] bytes, int offset, int length) {
    return (int) get(bytes, offset + length - FOOTER_BYTES, VERSION_BYTES);
  }

  /**
   * Reads the value of an {@linkplain #isIntact intact} payload.
   *
   * @param decoders what reads a type; null for one that cannot be
   * @throws RdbException if the type or its encoding is not understood
   */
  public static Object read(byte[] bytes, int offset, int length, IntFunction<RdbDecoder> decoders)
      throws RdbException {
    RdbInput in = new RdbInput(bytes, offset, length - FOOTER_BYTES);
    try {
      int version = version(bytes, offset, length);
      int type = RdbDialect.of(version).type(in.byte1());
      RdbDecoder decoder = decoders.apply(type);
      if (decoder == null) {
        throw new RdbException("Unknown value type " + type);
      }
      return decoder.decode(in);
    } catch (RdbInput.Underflow e) {
      throw new RdbException("The serialized value is truncated");
    }
  }
}
