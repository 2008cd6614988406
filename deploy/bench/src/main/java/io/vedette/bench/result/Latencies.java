package io.vedette.bench.result;

import java.util.Arrays;

/** Collects the latencies of one kind of request. Not thread-safe. */
public final class Latencies {
  private long[] nanos = new long[1024];
  private int count;

  public void add(long elapsedNs) {
    if (count == nanos.length) {
      nanos = Arrays.copyOf(nanos, count * 2);
    }
    nanos[count++] = elapsedNs;
  }

  /** Returns the latency at a quantile between 0 and 1; 0 if there are no samples. */
  public double percentileMs(double share) {
    if (count == 0) {
      return 0;
    }
    long[] sorted = Arrays.copyOf(nanos, count);
    Arrays.sort(sorted);
    int index = (int) Math.min(count - 1L, Math.round(Math.ceil(share * count)) - 1L);
    return sorted[Math.max(0, index)] / 1e6;
  }

  public double maxMs() {
    return percentileMs(1);
  }
}
