package io.vedette.node.subsystem.aof;

/**
 * Tracks the running AOF rewrite and the results of earlier ones. A rewrite has two steps, which
 * complete in either order: writing the base from a snapshot, and switching to a new incremental
 * file. Does no I/O; times are monotonic nanoseconds.
 */
final class AofRewrite {
  private static final int FAILURES_BEFORE_LIMIT = 3;
  private static final long FIRST_LIMIT_NS = 60_000_000_000L;
  private static final long MAX_LIMIT_NS = 60 * FIRST_LIMIT_NS;
  private static final long NONE = -1;

  private long number;
  private boolean running;
  private boolean counts;
  private boolean baseWritten;
  private boolean switched;
  private long baseBytes;
  private long startedNs;
  private boolean scheduled;
  private long completed;
  private long lastSeconds = NONE;
  private boolean lastFailed;
  private int failuresInRow;
  private long limitNs = FIRST_LIMIT_NS;
  private long notBeforeNs;
  private boolean limited;

  /** Records a request for a rewrite that cannot begin yet. */
  void schedule() {
    scheduled = true;
  }

  boolean isScheduled() {
    return scheduled;
  }

  boolean isRunning() {
    return running;
  }

  /**
   * Starts a rewrite.
   *
   * @param shown whether INFO counts it; false for the first file after startup
   */
  void begin(long nowNs, boolean shown) {
    counts = shown;
    number++;
    running = true;
    scheduled = false;
    baseWritten = false;
    switched = false;
    startedNs = nowNs;
  }

  /** Number of the present or last rewrite, from 1. */
  long number() {
    return number;
  }

  void baseWritten(long bytes) {
    baseWritten = true;
    baseBytes = bytes;
  }

  /** Records that the given rewrite has switched to its new incremental file. */
  void switched(long ofNumber) {
    switched |= ofNumber == number;
  }

  /** Whether both steps are done, so that the new manifest can be installed. */
  boolean isComplete() {
    return running && baseWritten && switched;
  }

  long baseBytes() {
    return baseBytes;
  }

  void succeeded(long nowNs) {
    running = false;
    if (counts) {
      completed++;
      lastSeconds = (nowNs - startedNs) / 1_000_000_000;
      lastFailed = false;
    }
    failuresInRow = 0;
    limited = false;
    limitNs = FIRST_LIMIT_NS;
  }

  void failed(long nowNs) {
    running = false;
    lastSeconds = (nowNs - startedNs) / 1_000_000_000;
    lastFailed = true;
    if (++failuresInRow >= FAILURES_BEFORE_LIMIT) {
      limited = true;
      notBeforeNs = nowNs + limitNs;
      limitNs = Math.min(2 * limitNs, MAX_LIMIT_NS);
    }
  }

  void cancel() {
    running = false;
  }

  void unschedule() {
    scheduled = false;
  }

  /** Whether INFO reports a rewrite in progress. */
  boolean isShown() {
    return running && counts;
  }

  /** Whether the file has grown enough for an automatic rewrite. */
  boolean isDue(AofSettings settings, AofChain chain, long nowNs) {
    if (running || scheduled || settings.rewritePercentage == 0) {
      return false;
    }
    if (limited && nowNs - notBeforeNs < 0 || chain.size() <= settings.rewriteMinBytes) {
      return false;
    }
    long before = Math.max(1, chain.sizeAfterRewrite());
    return (chain.size() - before) * 100.0 / before >= settings.rewritePercentage;
  }

  /** Returns the number of successful rewrites. */
  long completed() {
    return completed;
  }

  /** Returns the duration of the last rewrite; -1 before the first. */
  long lastSeconds() {
    return lastSeconds;
  }

  /** Returns the duration of the running rewrite; -1 if there is none. */
  long currentSeconds(long nowNs) {
    return isShown() ? (nowNs - startedNs) / 1_000_000_000 : NONE;
  }

  boolean lastFailed() {
    return lastFailed;
  }

  /** Returns the number of consecutive failed rewrites. */
  int failuresInRow() {
    return failuresInRow;
  }
}
