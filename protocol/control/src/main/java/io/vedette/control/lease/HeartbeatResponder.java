package io.vedette.control.lease;

import io.vedette.control.message.HealthCheck;
import io.vedette.control.message.HealthReport;
import io.vedette.protocol.topology.Endpoint;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Answers the sentinels for a copy whose thread is at work on something long, such as a command on
 * a large value: the copy is busy, not dead. What it answers is the copy's last report with the
 * time of now.
 *
 * <p>A lease stays as safe as it is without. A grant counts from the echoed clock, which was read
 * before the sentinel received the report, whoever read it and however late the copy gets round to
 * the grant. Seals and topologies are never answered here.
 *
 * <p>A thread that is stuck for good must not pass for a busy one, so the patience has an end.
 * Thread-safe.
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
