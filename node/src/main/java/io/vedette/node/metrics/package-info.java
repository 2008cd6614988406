/**
 * Exports statistics over HTTP. Start with {@link io.vedette.node.metrics.CopyStatsSnapshot}, which
 * collects the statistics of a shard copy. {@link io.vedette.node.metrics.CopyMetrics} formats them
 * for Prometheus, and {@link io.vedette.node.metrics.NodeStatsJson} for the dashboard.
 */
package io.vedette.node.metrics;
