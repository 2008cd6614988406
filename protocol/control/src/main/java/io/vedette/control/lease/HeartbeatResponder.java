package io.vedette.control.lease;

import io.vedette.control.message.HealthCheck;
import io.vedette.control.message.HealthReport;
import io.vedette.protocol.topology.Endpoint;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Answers sentinel health checks on behalf of a shard copy whose thread is busy, for example with a
 * command on a large value. This keeps a busy copy from being declared down. The answer is the
 * copy's last report with the current time.
 *
 * <p>Lease safety is not affected. A grant counts from the echoed timestamp, which is taken before
 * the sentinel receives the report, no matter which thread takes it or how late the copy processes
 * the grant. Fence requests and topology updates are never answered here.
 *
 * <p>The responder stops after {@link #LIMIT_MS} milliseconds, so that a hung thread is still
 * detected. Thread-safe.
 */
public final class HeartbeatResponder {
  /** A copy that has not answered for so long is busy. */
  public static final int BUSY_MS = 200;

  /** After this nobody answers for it any more. */
  public static final int LIMIT_MS = 10_000;

  private static final long NONE = Long.MIN_VALUE;

  /** The newest grant of each sentinel that the copy may not have seen yet. */
  private final Map<Endpoint, HealthCheck> grants = new HashMap<>();

  private HealthReport last;
  private long unansweredSinceMs = NONE;

  /** The copy has answered a check itself. */
  public synchronized void onReport(HealthReport report) {
    last = report;
    unansweredSinceMs = NONE;
  }

  /**
   * A check is on its way to the copy.
   *
   * @param nowMs the clock that the copy's own reports carry
   * @return what to answer in its place; empty while the copy can do so itself, or should have
   */
  public synchronized Optional<HealthReport> onCheck(HealthCheck check, long nowMs) {
    if (check.leaseEchoMs() >= 0) {
      grants.put(check.from(), check);
    }
    if (unansweredSinceMs == NONE) {
      unansweredSinceMs = nowMs;
    }
    long silentMs = nowMs - unansweredSinceMs;
    return last == null || silentMs < BUSY_MS || silentMs >= LIMIT_MS
        ? Optional.empty()
        : Optional.of(last.at(check.seq(), nowMs));
  }

  /**
   * Gives a copy the grants that wait in its queue: what it has just executed may be acknowledged
   * under them.
   */
  public synchronized void renew(Lease lease, long nowMs) {
    for (HealthCheck grant : grants.values()) {
      lease.onGrant(grant.from(), grant.epoch(), grant.leaseEchoMs(), grant.leaseMs(), nowMs);
    }
    grants.clear();
  }
}
