package io.vedette.store.type.hyperloglog;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Hashes HyperLogLog elements with 64-bit MurmurHash2 and Redis's seed. */
final class ElementHash {
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long MULTIPLIER = 0xc6a4a7935bd1e995L;
  private static final int SHIFT = 47;
  private static final long SEED = 0xadc83b19L;

  private ElementHash() {}

  static long of(byte[] bytes, int offset, int length) {
    long hash = SEED ^ length * MULTIPLIER;
    int at = offset;
    int end = offset + (length & ~7);
    for (; at < end; at += Long.BYTES) {
      long word = (long) LONG.get(bytes, at) * MULTIPLIER;
      word = (word ^ word >>> SHIFT) * MULTIPLIER;
      hash = (hash ^ word) * MULTIPLIER;
    }
    if ((length & 7) != 0) {
      for (int i = (length & 7) - 1; i >= 0; i--) {
        hash ^= (bytes[at + i] & 0xffL) << 8 * i;
      }
      hash *= MULTIPLIER;
    }
    hash = (hash ^ hash >>> SHIFT) * MULTIPLIER;
    return hash ^ hash >>> SHIFT;
  }

  /** The register that an element with this hash belongs to. */
  static int register(long hash) {
    return (int) hash & HyperLogLog.REGISTERS - 1;
  }

  /** Returns the register value: one plus the trailing zeros of the remaining hash bits. */
  static int value(long hash) {
    long rest = hash >>> HyperLogLog.REGISTER_INDEX_BITS | 1L << HyperLogLog.MAX_ZEROS;
    return Long.numberOfTrailingZeros(rest) + 1;
  }
}
