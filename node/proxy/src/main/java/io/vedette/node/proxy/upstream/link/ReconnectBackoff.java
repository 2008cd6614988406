package io.vedette.node.proxy.upstream.link;

import io.vedette.runtime.retry.Backoff;

/** Decides when the proxy next connects to a shard. The caller supplies the time. */
public final class ReconnectBackoff {
  public static final long LAST_RETRY_MS = 80;
  public static final long REFUSED_RETRY_MS = 20;

  private static final Backoff TO_MASTER = new Backoff(5, LAST_RETRY_MS);

  /** A fixed timeout would never let a handshake with an overloaded copy finish. */
  private static final Backoff TIMEOUTS =
      new Backoff(ShardConnection.CONNECT_TIMEOUT_MS, 4 * ShardConnection.CONNECT_TIMEOUT_MS);

  private static final int WAITED_DIVISOR = 8;
  private static final long NEVER = Long.MIN_VALUE;

  private final Backoff delays;
  private long failures;
  private long timeouts;
  private long refusedSinceMs = NEVER;
  private long notBeforeMs = NEVER;
  private boolean hasSucceeded;

  /** Creates the backoff for a connection to a master, for which clients are waiting. */
  public ReconnectBackoff() {
    this(TO_MASTER);
  }

  public ReconnectBackoff(Backoff delays) {
    this.delays = delays;
  }

  public boolean isDue(long nowMs) {
    return nowMs >= notBeforeMs;
  }

  /** Records a failed attempt. */
  public void failed(long nowMs) {
    hasSucceeded = false;
    notBeforeMs = nowMs + delays.delayMs(++failures);
  }

  /** Records a handshake that was not answered in time. */
  void timedOut() {
    timeouts++;
  }

  /** Returns the least time that the current handshake gets for its answer. */
  long minTimeoutMs() {
    return TIMEOUTS.delayMs(timeouts + 1);
  }

  /** Records the loss of a socket. Only one that has done useful work is replaced at once. */
  void lost(long nowMs) {
    if (hasSucceeded) {
      hasSucceeded = false;
      atOnce();
    } else {
      failed(nowMs);
    }
  }

  /** Records that the shard is reachable but may not execute commands now. */
  public void refused(long nowMs) {
    notBeforeMs = nowMs + REFUSED_RETRY_MS;
  }

  /**
   * Records another refused handshake. A new master accepts it as soon as it has its lease, so the
   * delay stays a fraction of the time waited so far.
   *
   * @return how long the refusals have lasted, in milliseconds
   */
  long stillRefused(long nowMs) {
    refusedSinceMs = refusedSinceMs == NEVER ? nowMs : refusedSinceMs;
    long waitedMs = nowMs - refusedSinceMs;
    notBeforeMs = nowMs + Math.clamp(waitedMs / WAITED_DIVISOR, delays.firstMs(), delays.maxMs());
    return waitedMs;
  }

  /** Resets the delay and the timeout. */
  public void succeeded() {
    hasSucceeded = true;
    refusedSinceMs = NEVER;
    failures = 0;
    timeouts = 0;
  }

  public void atOnce() {
    notBeforeMs = NEVER;
  }
}
