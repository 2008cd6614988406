package io.vedette.protocol.slot;

/**
 * The hash function of the slots: CRC16 modulo 16384. {@link KeyPlacement} chooses the part of a
 * key that is hashed.
 *
 * <p>Format: Redis Cluster specification, "Key distribution model" (CRC16-CCITT, XMODEM variant).
 */
public final class Slots {
  /** Number of slots; slots are 0 to 16383. */
  public static final int COUNT = 16384;

  private static final int POLYNOMIAL = 0x1021;
  private static final char[] CRC = crcOfEachByte();

  private Slots() {}

  /** Whether the name has a non-empty {@code {hash tag}}. */
  public static boolean hasHashTag(byte[] data, int offset, int length) {
    int end = offset + length;
    int open = indexOf('{', data, offset, end);
    int close = indexOf('}', data, open, end);
    return close < end && close > open + 1;
  }

  /** Returns {@code end} if the byte does not occur. */
  static int indexOf(char wanted, byte[] data, int from, int end) {
    int at = from;
    while (at < end && data[at] != wanted) {
      at++;
    }
    return at;
  }

  static int hash(byte[] data, int from, int to) {
    return crc16(data, from, to - from) & (COUNT - 1);
  }

  /** CRC16 (polynomial 0x1021, start 0, not reflected) of the bytes, 0 to 65535. */
  static int crc16(byte[] data, int offset, int length) {
    int crc = 0;
    for (int i = offset, end = offset + length; i < end; i++) {
      crc = ((crc << 8) & 0xFF00) ^ CRC[(crc >>> 8 ^ data[i]) & 0xFF];
    }
    return crc;
  }

  private static char[] crcOfEachByte() {
    char[] table = new char[256];
    for (int value = 0; value < table.length; value++) {
      int crc = value << 8;
      for (int bit = 0; bit < 8; bit++) {
        crc = (crc & 0x8000) != 0 ? (crc << 1) ^ POLYNOMIAL : crc << 1;
      }
      table[value] = (char) crc;
    }
    return table;
  }
}
