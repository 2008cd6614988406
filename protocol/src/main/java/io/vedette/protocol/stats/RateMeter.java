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
    sample(count, elapsedMs, 1);
  }

  /** Records the counter's current value in place of several samples. */
  public void sample(long count, long elapsedMs, int samples) {
    long rate = (count - sampled) * 1000 / elapsedMs;
    for (int i = 0; i < samples; i++) {
      perSecond[next] = rate;
      next = (next + 1) % SAMPLES;
    }
    sampled = count;
  }

  public long perSecond() {
    long sum = 0;
    for (long rate : perSecond) {
      sum += rate;
    }
    return sum / SAMPLES;
  }

  public void reset() {
    Arrays.fill(perSecond, 0);
    sampled = 0;
  }
}
