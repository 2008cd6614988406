package io.vedette.protocol.resp;

/**
 * Determines which arguments may stay off-heap as {@link io.vedette.offheap.PagedBytes}: the values
 * of commands such as {@code SET} that store them unchanged. Keys never qualify.
 */
final class LargeArguments {
  private static final int MAX_NAME_LENGTH = 6;

  // Command names packed into longs, in big-endian order.
  private static final long SET = 0x53_45_54L;
  private static final long SETNX = 0x53_45_54_4e_58L;
  private static final long SETEX = 0x53_45_54_45_58L;
  private static final long GETSET = 0x47_45_54_53_45_54L;
  private static final long PSETEX = 0x50_53_45_54_45_58L;

  private LargeArguments() {}

  /** Whether this argument of the named command may stay off-heap. */
  static boolean mayBeShared(byte[] bytes, int name, int length, int argument) {
    if (length < 3 || length > MAX_NAME_LENGTH || argument < 2 || argument > 3) {
      return false;
    }
    long word = word(bytes, name, length);
    return argument == 2
        ? word == SET || word == SETNX || word == GETSET
        : word == SETEX || word == PSETEX;
  }

  /** Packs a short name into a long, in uppercase. */
  private static long word(byte[] bytes, int from, int length) {
    long word = 0;
    for (int i = from; i < from + length; i++) {
      int letter = bytes[i] & 0xff;
      word = word << 8 | (letter >= 'a' && letter <= 'z' ? letter - 32 : letter);
    }
    return word;
  }
}
