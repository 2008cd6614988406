package io.vedette.node.proxy.upstream.subscription;

/**
 * Measures how long an event loop has waited for input. A pause of the loop itself counts only up
 * to a small limit, because the input may have arrived during the pause and still be unread.
 */
final class LoopStopwatch {
  private static final long MAX_STEP_MS = 50;

  private long lastMs;
  private long elapsedMs;

  void restart(long nowMs) {
    lastMs = nowMs;
    elapsedMs = 0;
  }

  /** Returns the time since the restart. Call it in every tick. */
  long advance(long nowMs) {
    elapsedMs += Math.min(nowMs - lastMs, MAX_STEP_MS);
    lastMs = nowMs;
    return elapsedMs;
  }

  long elapsedMs() {
    return elapsedMs;
  }
}
