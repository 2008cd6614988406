package io.vedette.node.subsystem.aof;

import io.vedette.runtime.retry.Backoff;
import io.vedette.runtime.state.ProtocolState;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the running AOF rewrite and the results of earlier ones. A rewrite has two steps, which
 * complete in either order: writing the base from a snapshot, and switching to a new incremental
 * file. Does no I/O; times are monotonic nanoseconds.
 */
final class AofRewrite {
  private static final int FAILURES_BEFORE_LIMIT = 3;
  private static final Backoff BACKOFF = new Backoff(60_000, 3_600_000);
  private static final long NONE = -1;

  private enum Phase implements ProtocolState<Phase> {
    IDLE,
    STARTED,
    BASE_WRITTEN,
    SWITCHED,
    COMPLETE;

    @Override
    public boolean canTransitionTo(Phase next) {
      return switch (next) {
        case IDLE, STARTED -> true;
        case BASE_WRITTEN, SWITCHED -> this == STARTED;
        case COMPLETE -> this == BASE_WRITTEN || this == SWITCHED;
      };
    }
  }

  /** INFO does not count the first file after startup as a rewrite. */
  private enum Kind {
    FIRST_FILE,
    REWRITE
  }

  private Phase phase = Phase.IDLE;
  private Kind kind;
  private long number;
  private long baseBytes;
  private long startedNs;
  private boolean scheduled;
  private long completed;
  private long lastSeconds = NONE;
  private boolean lastFailed;
  private int failuresInRow;
  private long notBeforeNs;

  /** Records a request for a rewrite that cannot begin yet. */
  void schedule() {
    scheduled = true;
  }

  boolean isScheduled() {
    return scheduled;
  }

  boolean isRunning() {
    return phase != Phase.IDLE;
  }

  /**
   * Starts a rewrite.
   *
   * @param shown whether INFO counts it; false for the first file after startup
   */
  void begin(long nowNs, boolean shown) {
    kind = shown ? Kind.REWRITE : Kind.FIRST_FILE;
    number++;
    transitionTo(Phase.STARTED);
    scheduled = false;
    startedNs = nowNs;
  }

  /** Number of the present or last rewrite, from 1. */
  long number() {
    return number;
  }

  void baseWritten(long bytes) {
    finishStep(Phase.BASE_WRITTEN);
    baseBytes = bytes;
  }

  /** Records that the given rewrite has switched to its new incremental file. */
  void switched(long ofNumber) {
    if (ofNumber == number) {
      finishStep(Phase.SWITCHED);
    }
  }

  /** Ignores a step that ends after its rewrite was cancelled. */
  private void finishStep(Phase step) {
    if (isRunning() && phase != step && !isComplete()) {
      transitionTo(phase == Phase.STARTED ? step : Phase.COMPLETE);
    }
  }

  private void transitionTo(Phase next) {
    phase = phase.transitionTo(next);
  }

  boolean isWritingBase() {
    return phase == Phase.STARTED || phase == Phase.SWITCHED;
  }

  /** Whether both steps are done, so that the new manifest can be installed. */
  boolean isComplete() {
    return phase == Phase.COMPLETE;
  }

  long baseBytes() {
    return baseBytes;
  }

  void succeeded(long nowNs) {
    transitionTo(Phase.IDLE);
    if (kind == Kind.REWRITE) {
      completed++;
      lastSeconds = (nowNs - startedNs) / 1_000_000_000;
      lastFailed = false;
    }
    failuresInRow = 0;
  }

  void failed(long nowNs) {
    transitionTo(Phase.IDLE);
    lastSeconds = (nowNs - startedNs) / 1_000_000_000;
    lastFailed = true;
    if (++failuresInRow >= FAILURES_BEFORE_LIMIT) {
      long delayMs = BACKOFF.delayMs(failuresInRow - FAILURES_BEFORE_LIMIT + 1);
      notBeforeNs = nowNs + TimeUnit.MILLISECONDS.toNanos(delayMs);
    }
  }

  void cancel() {
    transitionTo(Phase.IDLE);
  }

  void unschedule() {
    scheduled = false;
  }

  /** Whether INFO reports a rewrite in progress. */
  boolean isShown() {
    return isRunning() && kind == Kind.REWRITE;
  }

  /** Whether the file has grown enough for an automatic rewrite. */
  boolean isDue(AofSettings settings, AofChain chain, long nowNs) {
    if (isRunning() || scheduled || settings.rewritePercentage == 0) {
      return false;
    }
    if (failuresInRow >= FAILURES_BEFORE_LIMIT && nowNs - notBeforeNs < 0
        || chain.size() <= settings.rewriteMinBytes) {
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
