package io.vedette.tests.simulation.server;

/**
 * The directives of the simulated sentinels.
 *
 * @param downAfterMs {@code down-after-milliseconds}
 * @param failoverTimeoutMs {@code failover-timeout}
 */
public record SimSentinelSettings(int downAfterMs, int failoverTimeoutMs) {
  /** Short timeouts, so that a run of a few seconds contains several failovers. */
  public static final SimSentinelSettings SHORT_TIMEOUTS = new SimSentinelSettings(500, 2_000);

  /** The settings of a cluster that {@code up} or {@code init} creates. */
  public static final SimSentinelSettings NEW_CLUSTER = new SimSentinelSettings(1_000, 10_000);
}
