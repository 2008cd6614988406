package io.vedette.sentinel.placement;

import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.config.AgreedSetting;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.VoteLedger;
import io.vedette.sentinel.monitor.HealthMonitor;

/**
 * Triggers automatic slot rebalancing when a healthy cluster has been unbalanced for long enough.
 * The timer restarts after each rebalancing, and whenever a check finds the cluster balanced or
 * unhealthy.
 *
 * <p>It ignores databases whose slots have never moved. Their clients may send any key directly to
 * any master, and the first migration would make masters reject such commands. The reshard of a
 * drill does not turn it on either.
 */
public final class SlotRebalancer {

  private final VoteLedger ledger;
  private final HealthMonitor monitor;
  private final StabilityCheck stable;
  private Topology known = Topology.none();
  private long lastCheckMs;
  private long dueMs;
  private boolean isFollowUp;

  public SlotRebalancer(
      SentinelConfig config, VoteLedger ledger, HealthMonitor monitor, long nowMs) {

    this.ledger = ledger;
    this.monitor = monitor;
    this.stable = new StabilityCheck(config, monitor);
    this.lastCheckMs = nowMs;
    this.dueMs = nowMs + balanceAfterMs();
  }

  /**
   * Whether rebalancing should start now. Call it periodically.
   *
   * @param isBusy whether other leader work is pending
   */
  public boolean checkDue(boolean isBusy, long nowMs) {
    Topology topology = ledger.committed();
    if (balanceAfterMs() == 0
        || !topology.allowsRebalancing()
        || topology.site().role() != SiteRole.PRIMARY
        || nowMs - lastCheckMs < StabilityCheck.CHECK_INTERVAL_MS
        || !stable.isFirst()) {
      return false;
    }
    lastCheckMs = nowMs;
    boolean isHealthy = stable.check(topology, nowMs) && !isBusy && topology.moves().isEmpty();
    ShardImbalance imbalance = ShardImbalance.of(topology, monitor);
    boolean isMeasured = isHealthy && topology == known && imbalance.isKnown();
    boolean lasts = isMeasured && imbalance.isTooLarge(isFollowUp);
    known = topology;
    boolean isDue = lasts && nowMs >= dueMs;
    isFollowUp = isDue ? !isFollowUp : isFollowUp && (lasts || !isMeasured);
    if (!lasts || isDue) {
      dueMs = nowMs + balanceAfterMs();
    }
    return isDue;
  }

  private int balanceAfterMs() {
    return monitor.desiredState().get(AgreedSetting.BALANCE_AFTER_MS);
  }
}
