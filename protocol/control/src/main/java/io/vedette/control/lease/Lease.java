package io.vedette.control.lease;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SentinelGroup;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks a master's lease: its time-limited right to acknowledge writes. The shard copy measures
 * the lease on its own monotonic clock.
 *
 * <p>Each health report carries the copy's timestamp, and the sentinel's next health check echoes
 * it with a duration. The copy counts the grant from the echoed timestamp. The sentinel counts its
 * promise from the later moment when it received the report. The lease therefore always expires
 * first on the copy, whatever the network delay. Clocks need not be synchronized, but must run at
 * nearly the same rate; {@link #DRIFT_PERCENT} is the margin for drift.
 *
 * <p>Replacing a master requires a majority of sentinels, none of which has an unexpired promise.
 * Any two majorities overlap, so two masters never hold the lease at the same time. That also holds
 * while the sentinels change, because a master is never more than one change behind.
 *
 * <p>{@link #isHeld} is a single comparison, cheap enough to call for every command. Not
 * thread-safe.
 */
public final class Lease {
  /** The percentage by which the copy shortens every grant, to allow for clock drift. */
  public static final int DRIFT_PERCENT = 5;

  /**
   * New writes are refused during this last part of a lease. The writes that were admitted before
   * then have time to be acknowledged, and a refused write is safe to retry.
   */
  static final int ADMISSION_MARGIN_PERCENT = 10;

  /** While the sentinels renew a lease, more than half of it is left at all times. */
  private static final int LOW_PERCENT = 35;

  private record Grant(long epoch, long echoMs, long untilMs) {}

  private static final long NEVER = Long.MIN_VALUE;

  private int majority;

  /** The sentinels whose grants count; empty if the topology does not name them. */
  private List<Endpoint> voters = List.of();

  private final Map<Endpoint, Grant> grants = new HashMap<>();
  private long epoch = -1;
  private long untilMs = NEVER;
  private long admissionMarginMs;
  private long lowMs;

  /**
   * @param sentinels the number of configured sentinels, which applies until {@link #follow}
   */
  public Lease(int sentinels) {
    if (sentinels < 1) {
      throw new IllegalArgumentException(sentinels + " sentinels given; at least 1 is required");
    }
    majority = sentinels / 2 + 1;
  }

  /** Counts only the grants of this group's members from now on, including earlier grants. */
  public void follow(SentinelGroup group) {
    if (!group.isNone()) {
      voters = group.voters();
      majority = voters.size() / 2 + 1;
      untilMs = majorityUntilMs();
    }
  }

  /**
   * Records that the copy is the master of this epoch. Only grants for exactly this epoch count.
   */
  public void appoint(long masterEpoch) {
    epoch = masterEpoch;
    untilMs = majorityUntilMs();
  }

  /** Drops the lease until the next appointment. */
  public void revoke() {
    epoch = -1;
    untilMs = NEVER;
  }

  /**
   * Records a sentinel's grant from a health check.
   *
   * @param grantEpoch the epoch of the master for which the grant is meant
   * @param echoMs the copy's own timestamp as echoed by the sentinel; negative for no grant
   * @param leaseMs the duration of the grant, counted from {@code echoMs}
   * @param nowMs the copy's current time; an echo from the future is ignored
   */
  public void onGrant(Endpoint sentinel, long grantEpoch, long echoMs, int leaseMs, long nowMs) {
    if (echoMs < 0 || leaseMs <= 0 || echoMs > nowMs) {
      return;
    }
    long until = echoMs + leaseMs - (long) leaseMs * DRIFT_PERCENT / 100;
    Grant held = grants.get(sentinel);
    if (held != null
        && (held.epoch > grantEpoch || (held.epoch == grantEpoch && held.echoMs >= echoMs))) {
      return;
    }
    // A later grant may be shorter: a restarted sentinel honors only its new lease duration.
    grants.put(sentinel, new Grant(grantEpoch, echoMs, until));
    admissionMarginMs = (long) leaseMs * ADMISSION_MARGIN_PERCENT / 100;
    lowMs = (long) leaseMs * LOW_PERCENT / 100;
    if (grantEpoch == epoch) {
      untilMs = majorityUntilMs();
    }
  }

  public int majority() {
    return majority;
  }

  public boolean isVoter(Endpoint sentinel) {
    return voters.isEmpty() || voters.contains(sentinel);
  }

  /** Returns whether the copy may acknowledge writes. */
  public boolean isHeld(long nowMs) {
    return nowMs < untilMs;
  }

  /** Returns whether enough of the lease is left to start a write. */
  public boolean admitsWrites(long nowMs) {
    return nowMs + admissionMarginMs < untilMs;
  }

  /** Returns whether the sentinels have missed several renewals. */
  public boolean isLow(long nowMs) {
    return nowMs + lowMs >= untilMs;
  }

  /** Returns the milliseconds until the lease expires; 0 if it is not held. */
  public long remainingMs(long nowMs) {
    return isHeld(nowMs) ? untilMs - nowMs : 0;
  }

  /** Returns the milliseconds since the lease expired; 0 if it is held or was never acquired. */
  public long expiredForMs(long nowMs) {
    return untilMs == NEVER || nowMs < untilMs ? 0 : nowMs - untilMs;
  }

  /** Returns the time at which the number of unexpired grants drops below a majority. */
  private long majorityUntilMs() {
    long[] ends =
        grants.entrySet().stream()
            .filter(it -> isVoter(it.getKey()))
            .map(Map.Entry::getValue)
            .filter(grant -> grant.epoch == epoch)
            .mapToLong(Grant::untilMs)
            .toArray();
    if (epoch < 0 || ends.length < majority) {
      return NEVER;
    }
    Arrays.sort(ends);
    return ends[ends.length - majority];
  }
}
