package io.vedette.store.keyspace.layout;

/**
 * A seeded 64-bit key hash of the wyhash family, which folds two 64-bit words with one 128-bit
 * multiplication.
 *
 * <p>The seed is never revealed, so that a client cannot construct colliding keys. It is mixed into
 * both factors: a client that knew one factor could make it 0, and with it the product, regardless
 * of the rest of the key.
 */
public final class KeyHash {
  private static final long P0 = 0xa0761d6478bd642fL;
  private static final long P1 = 0xe7037ed1a0b428dbL;

  private KeyHash() {}

  public static long hash(long seed, byte[] key, int offset, int length) {
    long state = seed ^ P0;
    long mask = Long.rotateLeft(seed, 32) ^ P1;
    long a;
    long b;
    if (length <= 16) {
      if (length >= 4) {
        int middle = (length >>> 3) << 2;
        int last = offset + length - 4;
        a = word(key, offset, offset + middle);
        b = word(key, last, last - middle);
      } else if (length > 0) {
        a =
            (key[offset] & 0xffL) << 16
                | (key[offset + (length >>> 1)] & 0xffL) << 8
                | (key[offset + length - 1] & 0xffL);
        b = 0;
      } else {
        a = 0;
        b = 0;
      }
    } else {
      int at = offset;
      int left = length;
      while (left > 16) {
        state = fold(Bytes.getLong(key, at) ^ mask, Bytes.getLong(key, at + 8) ^ state);
        at += 16;
        left -= 16;
      }
      a = Bytes.getLong(key, at + left - 16);
      b = Bytes.getLong(key, at + left - 8);
    }
    a ^= mask;
    b ^= state;
    return fold(a * b ^ P0 ^ length, Math.unsignedMultiplyHigh(a, b) ^ P1);
  }

  private static long word(byte[] key, int high, int low) {
    return (long) Bytes.getInt(key, high) << 32 | (Bytes.getInt(key, low) & 0xffffffffL);
  }

  private static long fold(long a, long b) {
    return a * b ^ Math.unsignedMultiplyHigh(a, b);
  }
}
