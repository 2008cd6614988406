package io.vedette.protocol.stats;

import java.util.Arrays;

/** Computes the per-second rate of a counter as a moving average of its latest samples. */
public final class RateMeter {
  private static final int SAMPLES = 16;

  private final long[] perSecond = new long[SAMPLES];
  private int next;
  private long sampled;

  /** Records the counter's current value, {@code elapsedMs} after the previous sample. */
  public void sample(long count, long elapsedMs) {
    perSecond[next] = (count - sampled) * 1000 / elapsedMs;
    next = (next + 1) % SAMPLES;
    sampled = count;
  }

  public long perSecond() {
    return Arrays.stream(perSecond).sum() / SAMPLES;
  }

  public void reset() {
    Arrays.fill(perSecond, 0);
    sampled = 0;
  }
}
