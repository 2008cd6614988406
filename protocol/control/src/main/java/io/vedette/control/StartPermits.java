package io.vedette.control;

/**
 * Lets the processes whose {@link DeferredStart} is overdue start one at a time. Processes that
 * were started together become overdue together, and would take the CPUs from their clients. Does
 * no I/O; all times come from one monotonic clock. Thread-safe.
 */
final class StartPermits {
  /** Several times the duration of a start on a busy machine. */
  static final int INTERVAL_MS = 12_000;

  private long nextGrantMs = Long.MIN_VALUE;

  /** Returns whether a process may start now. */
  synchronized boolean tryAcquire(long nowMs) {
    if (nowMs < nextGrantMs) {
      return false;
    }
    nextGrantMs = nowMs + INTERVAL_MS;
    return true;
  }
}
