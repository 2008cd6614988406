/**
 * The data that a sentinel collects for the dashboard. Start with {@link
 * io.vedette.sentinel.dashboard.ClusterStatsJson}; {@link
 * io.vedette.sentinel.dashboard.NodeStatsCache} and {@link
 * io.vedette.sentinel.dashboard.FailoverHistory} supply node statistics and recent failovers.
 */
package io.vedette.sentinel.dashboard;
