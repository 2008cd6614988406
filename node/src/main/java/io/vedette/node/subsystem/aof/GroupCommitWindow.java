package io.vedette.node.subsystem.aof;

/**
 * Implements group commit for {@code appendfsync always}: briefly delays the next write for the
 * clients that the previous fsync released.
 *
 * <p>Those clients send their next command immediately, but it arrives after the disk has become
 * free. Without the delay they would miss the next block and wait for two fsyncs instead of one.
 * The window closes when all known writers are waiting, when no write has arrived for {@link
 * #GAP_NS}, or after {@link #MAX_NS}. If waiting gathers few writers, most blocks skip it. Does no
 * I/O; times are monotonic nanoseconds.
 */
final class GroupCommitWindow {
  /** The window closes after this long without a new write. */
  static final long GAP_NS = 200_000;

  /** Longest time that a block waits. */
  static final long MAX_NS = 1_500_000;

  private final RetryThrottle attempts = new RetryThrottle();
  private boolean on;
  private int expected;
  private int first;
  private int seen;
  private long lastArrivalNs;
  private long endNs;

  /**
   * Opens the window after an fsync, if that is worthwhile.
   *
   * @param writers the number of replies held before the fsync, one per known writer
   * @param waiting the number of replies still held
   */
  void begin(int writers, int waiting, long nowNs) {
    on = writers > 1 && waiting < writers && attempts.tryAttempt();
    expected = writers;
    first = waiting;
    seen = waiting;
    lastArrivalNs = nowNs;
    endNs = nowNs + MAX_NS;
  }

  /** Whether the window is open. */
  boolean isOn() {
    return on;
  }

  /** Whether as many replies are held as were expected. */
  boolean isComplete(int waiting) {
    return waiting >= expected;
  }

  /** Whether the next block must wait. Once false, it stays false until {@link #begin}. */
  boolean waits(int waiting, long nowNs) {
    if (!on) {
      return false;
    }
    if (waiting > seen) {
      seen = waiting;
      lastArrivalNs = nowNs;
    }
    if (!isComplete(waiting) && nowNs - lastArrivalNs < GAP_NS && nowNs < endNs) {
      return true;
    }
    on = false;
    attempts.ended(2 * (seen - first) < expected - first);
    return false;
  }

  /** Returns the delay until {@link #waits} must be checked again if no write arrives. */
  long recheckDelayNs(long nowNs) {
    return Math.max(1, Math.min(lastArrivalNs + GAP_NS, endNs) - nowNs);
  }
}
