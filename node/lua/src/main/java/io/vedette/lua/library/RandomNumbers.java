package io.vedette.lua.library;

/** Implements {@code math.random} with POSIX {@code lrand48}, for equal results on all machines. */
public final class RandomNumbers {
  private static final long MASK = (1L << 48) - 1;

  private long state = 0x1234ABCD330EL;

  private long suspensions;

  /**
   * Gives other scripts a sequence of their own. The returned action continues that of the running
   * script, which may have seeded it.
   */
  public Runnable suspend() {
    long saved = state;
    state = (state ^ ++suspensions * 0x9E3779B97F4A7C15L >>> 16) & MASK;
    return () -> state = saved;
  }

  void seed(int seed) {
    state = ((long) seed << 16 | 0x330E) & MASK;
  }

  /** Returns a number from 0 (inclusive) to 1 (exclusive). */
  double next() {
    state = (state * 0x5DEECE66DL + 0xB) & MASK;
    int drawn = (int) (state >>> 17);
    return (double) (drawn % Integer.MAX_VALUE) / Integer.MAX_VALUE;
  }
}
