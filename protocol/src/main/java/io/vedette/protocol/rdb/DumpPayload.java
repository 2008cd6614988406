package io.vedette.protocol.rdb;

import io.vedette.protocol.rdb.error.RdbException;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;

/**
 * Encodes and decodes the payload of DUMP and RESTORE: a type byte, the RDB value, a two-byte RDB
 * version and an eight-byte CRC-64. Both numbers are little-endian.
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

  /** Writes a payload, optionally compressing long strings. */
  public static byte[] of(int type, boolean compresses, Consumer<RdbWriter> value) {
    return of(type, compresses, 0, value);
  }

  /** Writes a payload into a buffer that needs no growth for a value of the expected size. */
  public static byte[] of(
      int type, boolean compresses, int expectedBytes, Consumer<RdbWriter> value) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(expectedBytes + FOOTER_BYTES);
    RdbWriter out = new RdbWriter(SynchronousDraftSink.ofValue(bytes::write), compresses);
    out.writeByte(type);
    value.accept(out);
    out.flush();
    // Appending the footer later would copy a large payload again.
    bytes.writeBytes(new byte[FOOTER_BYTES]);
    return fillFooter(bytes.toByteArray(), RdbFormat.writtenVersion(type));
  }

  /** Whether a string of this length is written without compression. */
  public static boolean isLongString(int length) {
    return length > RdbWriter.MAX_COMPRESSED_BYTES;
  }

  /** Writes the payload of a {@linkplain #isLongString long string} without a further copy. */
  public static byte[] ofLongString(int length, Consumer<ByteBuffer> content) {
    ByteBuffer payload = ByteBuffer.allocate(2 + Integer.BYTES + length + FOOTER_BYTES);
    payload.put((byte) RdbFormat.TYPE_STRING).put((byte) RdbFormat.LENGTH_32_BITS_MARK);
    content.accept(payload.putInt(length));
    return fillFooter(payload.array(), RdbFormat.writtenVersion(RdbFormat.TYPE_STRING));
  }

  /** Adds version and checksum. */
  static byte[] withFooter(byte[] bytes, int version) {
    return fillFooter(Arrays.copyOf(bytes, bytes.length + FOOTER_BYTES), version);
  }

  private static byte[] fillFooter(byte[] payload, int version) {
    int body = payload.length - FOOTER_BYTES;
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

  /** Whether these bytes end in a footer with the right checksum. Any version is accepted. */
  public static boolean isIntact(byte[] bytes, int offset, int length) {
    if (length < FOOTER_BYTES) {
      return false;
    }
    int footer = offset + length - FOOTER_BYTES;
    long checksum = Crc64.update(0, bytes, offset, length - Long.BYTES);
    long stored = get(bytes, footer + VERSION_BYTES, Long.BYTES);
    // Redis 8.10 omits the checksum when it replicates a hash with a template.
    return stored == checksum || stored == 0 && HashTemplates.reads(bytes[offset]);
  }

  /** The RDB version of an {@linkplain #isIntact intact} payload. */
  public static int version(byte[] bytes, int offset, int length) {
    return (int) get(bytes, offset + length - FOOTER_BYTES, VERSION_BYTES);
  }

  /**
   * Returns Redis's error text for an {@linkplain #isIntact intact} payload that cannot be read. If
   * the payload is newer than those that Vedette writes, the reason and the version are appended,
   * because the likely cause is then a missing feature, not corruption.
   */
  public static String errorText(
      String redisText, String reason, byte[] bytes, int offset, int length) {
    int version = version(bytes, offset, length);
    return version <= RdbFormat.WRITTEN_VERSION_FIELD_EXPIRY
        ? redisText
        : redisText + ": " + reason + " (" + RdbDialect.of(version).describe(version) + ")";
  }

  /**
   * Reads the value of an {@linkplain #isIntact intact} payload without reporting skipped parts.
   */
  public static Object read(byte[] bytes, int offset, int length, IntFunction<RdbDecoder> decoders)
      throws RdbException {
    return read(bytes, offset, length, decoders, _ -> {}, _ -> {});
  }

  /**
   * Reads the value of an {@linkplain #isIntact intact} payload.
   *
   * @param decoders returns the decoder of a type; null if the type is not supported
   * @param skipped receives a description of each part of the value that is not kept
   * @param beforeExpansion receives the size of each compressed string before it is allocated
   * @throws RdbException if the type or its encoding is not understood
   */
  public static Object read(
      byte[] bytes,
      int offset,
      int length,
      IntFunction<RdbDecoder> decoders,
      Consumer<String> skipped,
      IntConsumer beforeExpansion)
      throws RdbException {
    RdbInput in = new RdbInput(bytes, offset, length - FOOTER_BYTES);
    in.beforeExpansion(beforeExpansion);
    int version = version(bytes, offset, length);
    RdbDialect dialect = RdbDialect.of(version);
    try {
      int typeByte = in.byte1();
      boolean hasTemplate = HashTemplates.reads(dialect.type(typeByte));
      RdbDecoder decoder =
          decoders.apply(hasTemplate ? HashTemplates.PLAIN_TYPE : dialect.type(typeByte));
      if (decoder == null) {
        throw new RdbException(RdbFormat.describeType(typeByte) + " is not supported");
      }
      Object value =
          hasTemplate
              ? HashTemplates.decode(new HashTemplates().convert(typeByte, in), decoder)
              : decoder.decode(in);
      // Redis ignores trailing bytes, but in an unknown version they may be part of the value.
      if (in.position() < in.limit() && dialect.isUnknown(version)) {
        throw new RdbException("unknown data follows the value of RDB type " + typeByte);
      }
      in.takeSkipped().forEach(skipped);
      return value;
    } catch (RdbInput.Underflow e) {
      throw new RdbException("The serialized value is truncated");
    }
  }

  /** Returns the length of a trusted payload's compressed string, or 0 for any other value. */
  public static long compressedStringLength(byte[] payload) {
    int compressed = RdbFormat.LENGTH_ENCODED << 6 | RdbFormat.ENCODED_LZF;
    if (payload.length < 2
        || payload[0] != RdbFormat.TYPE_STRING
        || (payload[1] & 0xff) != compressed) {
      return 0;
    }
    // The compressed length comes first.
    int at = 2 + lengthBytes(payload[2]);
    long length = payload[at] & 0x3f;
    for (int i = 1; i < lengthBytes(payload[at]); i++) {
      length = length << 8 | payload[at + i] & 0xff;
    }
    return length;
  }

  private static int lengthBytes(byte first) {
    return switch (first >> 6 & 3) {
      case RdbFormat.LENGTH_6_BITS -> 1;
      case RdbFormat.LENGTH_14_BITS -> 2;
      default -> 5;
    };
  }
}
