package io.vedette.control.lease;

import io.vedette.control.message.LeaseGrant;
import io.vedette.control.message.LeaseRequest;
import io.vedette.control.message.LeaseRequest.Appointment;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Tracks the lease that a master holds from all other copies of its shard, so that it can serve
 * while most sentinels are away. Every failover needs the answer of one of these copies, and a copy
 * answers only after its grants have expired ({@link ReplicaLeaseGrantor}). A majority of the
 * copies would not be enough, because an election can do with a single answer.
 *
 * <p>Times are those of the master's lease clock. Not thread-safe.
 */
public final class ReplicaLease {
  /** How long a replica's promise lasts. The master counts it from its request, less the drift. */
  public static final int DURATION_MS = 1_000;

  private static final int VALID_MS = DURATION_MS * (100 - Lease.DRIFT_PERCENT) / 100;
  private static final int ADMISSION_MARGIN_MS = DURATION_MS * Lease.ADMISSION_MARGIN_PERCENT / 100;

  /** The age at which a lease is renewed. Until a renewal succeeds, every tick repeats it. */
  private static final int RENEWAL_MS = 150;

  private static final long NEVER = Long.MIN_VALUE;

  private final Endpoint control;
  private final Map<String, Long> grantedUntilMs = new HashMap<>();

  /** Null unless the copy is a master that may hold this lease. */
  private Appointment appointment;

  private List<CopyLocation> replicas = List.of();
  private long untilMs = NEVER;

  /**
   * @param control the control address of the master's node
   */
  public ReplicaLease(Endpoint control) {
    this.control = control;
  }

  /** Records the master's appointment, and the other copies in its newest topology. */
  public void appoint(Appointment current, List<CopyLocation> otherCopies) {
    if (!current.equals(appointment)) {
      grantedUntilMs.clear();
    }
    appointment = current;
    replicas = otherCopies;
    untilMs = earliestEndMs();
  }

  /** Drops the lease until the next {@link #appoint}. */
  public void revoke() {
    appointment = null;
    replicas = List.of();
    untilMs = NEVER;
  }

  /** Asks every other copy for a grant, unless the lease was renewed just now. */
  public void request(long nowMs, BiConsumer<Endpoint, ? super LeaseRequest> send) {
    if (!isHeld(nowMs + VALID_MS - RENEWAL_MS)) {
      replicas.forEach(
          it -> send.accept(it.control(), new LeaseRequest(control, appointment, nowMs)));
    }
  }

  public void onGrant(LeaseGrant grant) {
    if (grant.appointment().equals(appointment)) {
      grantedUntilMs.merge(grant.node(), grant.echoMs() + VALID_MS, Math::max);
      untilMs = earliestEndMs();
    }
  }

  /** Returns whether the master may acknowledge writes. */
  public boolean isHeld(long nowMs) {
    return nowMs < untilMs;
  }

  /** Returns whether enough of the lease is left to start a write. */
  public boolean admitsWrites(long nowMs) {
    return isHeld(nowMs + ADMISSION_MARGIN_MS);
  }

  private long earliestEndMs() {
    return replicas.stream()
        .mapToLong(it -> grantedUntilMs.getOrDefault(it.node(), NEVER))
        .min()
        .orElse(NEVER);
  }
}
