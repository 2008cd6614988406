package io.vedette.sentinel.failover;

import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.sentinel.consensus.VoteLedger;
import io.vedette.sentinel.monitor.HealthMonitor;
import java.util.Optional;

/**
 * Plans the raise of the {@link FeatureLevel}, and the {@link UpgradeStep}s. Both change the
 * topology, so a hold is committed either before a raise, which it then prevents, or after it.
 */
final class UpgradeChanges {
  private static final int REQUEST_MS = 10_000;

  private final VoteLedger ledger;
  private final HealthMonitor monitor;
  private Optional<UpgradeStep> requested = Optional.empty();
  private long requestedMs;
  private int holdsAtRequest;

  UpgradeChanges(VoteLedger ledger, HealthMonitor monitor) {
    this.ledger = ledger;
    this.monitor = monitor;
  }

  /** Returns empty if the request is accepted. */
  Optional<Refusal> request(UpgradeStep step, long nowMs) {
    SentinelGroup group = ledger.committed().sentinels();
    if (group.isNone()) {
      return Optional.of(Refusal.tryAgain("no topology names the voting sentinels yet"));
    }
    requested = Optional.of(step);
    requestedMs = monitor.journalLatency().requestClockMs(nowMs);
    holdsAtRequest = group.upgradeHolds();
    return Optional.empty();
  }

  boolean isRequested() {
    return requested.isPresent();
  }

  /** Drops a request that is done or has expired. */
  void expire(long nowMs) {
    SentinelGroup group = ledger.committed().sentinels();
    requested =
        requested.filter(step ->
            monitor.journalLatency().requestClockMs(nowMs) - requestedMs < REQUEST_MS
                && !step.applyTo(group).equals(group));
    // A newer hold completes a HOLD, and overrides a FINISH.
    if (group.upgradeHolds() != holdsAtRequest) {
      requested = requested.filter(step -> step != UpgradeStep.HOLD && step != UpgradeStep.FINISH);
    }
  }

  /** Returns the group that should follow the committed one; empty if none. */
  Optional<SentinelGroup> next(long nowMs) {
    SentinelGroup group = ledger.committed().sentinels();
    if (requested.isPresent()) {
      return Optional.of(requested.get().applyTo(group));
    }
    if (group.featureLevel().isObsolete()) {
      return Optional.of(group.withServingLevel());
    }
    boolean isDue =
        !group.featureLevel().isAtLeast(FeatureLevel.SUPPORTED)
            && !group.isUpgradeHeld()
            && monitor.releases().obstacles(nowMs).isEmpty();
    return isDue ? Optional.of(group.withFeatureLevel(FeatureLevel.SUPPORTED)) : Optional.empty();
  }
}
