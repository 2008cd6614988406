package io.vedette.node.proxy;

import io.vedette.node.stats.RateMeter;
import java.util.concurrent.atomic.LongAdder;

/** Counts the commands of all clients of a proxy and measures their rate. Thread-safe. */
final class CommandCounter {
  private static final long SAMPLE_MS = 100;

  private final LongAdder all = new LongAdder();
  private final RateMeter rate = new RateMeter();
  private volatile long before;
  private volatile long sampledMs;

  void add(int commands) {
    all.add(commands);
  }

  /** Since the start, or the last reset. */
  long sum() {
    return all.sum() - before;
  }

  void reset() {
    before = all.sum();
  }

  /** Time passed; any event loop may say so. */
  void sample(long nowMs) {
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
