package io.vedette.node.proxy.local;

import io.vedette.protocol.stats.RateMeter;
import java.util.concurrent.atomic.LongAdder;

/** Counts the commands of all clients of a proxy and measures their rate. Thread-safe. */
public final class CommandCounter {
  private static final long SAMPLE_MS = 100;

  private final LongAdder all = new LongAdder();
  private final RateMeter rate = new RateMeter();
  private volatile long before;
  private volatile long sampledMs;

  public void add(int commands) {
    all.add(commands);
  }

  /** Returns the count since startup or the last reset. */
  public long sum() {
    return all.sum() - before;
  }

  void reset() {
    before = all.sum();
  }

  /** Samples the rate if a sample is due. Any event loop may call it. */
  public void sample(long nowMs) {
    if (nowMs - sampledMs >= SAMPLE_MS) {
      synchronized (rate) {
        if (nowMs > sampledMs) {
          rate.sample(all.sum(), nowMs - sampledMs);
          sampledMs = nowMs;
        }
      }
    }
  }

  long perSecond() {
    synchronized (rate) {
      return rate.perSecond();
    }
  }
}
