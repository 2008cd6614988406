package io.vedette.node.subsystem.diagnostics;

import java.util.ArrayDeque;
import java.util.List;

/** The latest samples of one kind of event, at most one a second. */
final class LatencySeries {
  /** The same limit as in Redis. */
  static final int MAX_SAMPLES = 160;

  /**
   * The highest latency within one second.
   *
   * @param atSeconds Unix seconds
   */
  record Sample(long atSeconds, long tookMs) {}

  private final ArrayDeque<Sample> oldestFirst = new ArrayDeque<>();
  private long worstMs;

  void add(long atSeconds, long tookMs) {
    worstMs = Math.max(worstMs, tookMs);
    Sample latest = oldestFirst.peekLast();
    if (latest != null && latest.atSeconds == atSeconds) {
      if (tookMs > latest.tookMs) {
        oldestFirst.pollLast();
        oldestFirst.addLast(new Sample(atSeconds, tookMs));
      }
      return;
    }
    oldestFirst.addLast(new Sample(atSeconds, tookMs));
    if (oldestFirst.size() > MAX_SAMPLES) {
      oldestFirst.pollFirst();
    }
  }

  Sample latest() {
    return oldestFirst.peekLast();
  }

  List<Sample> samples() {
    return List.copyOf(oldestFirst);
  }

  /** Returns the all-time maximum, including dropped samples. */
  long worstMs() {
    return worstMs;
  }

  long meanMs() {
    return (long) oldestFirst.stream().mapToLong(Sample::tookMs).average().orElse(0);
  }
}
