package io.vedette.tests.simulation.server;

import io.vedette.sentinel.config.AgreedSetting;

/**
 * The directives of the simulated sentinels.
 *
 * @param downAfterMs {@code down-after-milliseconds}
 * @param failoverTimeoutMs {@code failover-timeout}
 * @param majorityElectionAfterMs {@code majority-election-after-milliseconds}
 */
public record SimSentinelSettings(
    int downAfterMs, int failoverTimeoutMs, int majorityElectionAfterMs) {
  /** Short timeouts, so that a run of a few seconds contains several failovers. */
  public static final SimSentinelSettings SHORT_TIMEOUTS = new SimSentinelSettings(500, 2_000, 0);

  /** The settings of a cluster that {@code up} or {@code init} creates. */
  public static final SimSentinelSettings NEW_CLUSTER =
      new SimSentinelSettings(1_000, 10_000, AgreedSetting.UNSET);
}
