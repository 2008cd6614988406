/**
 * Statistics of a shard copy. Start with {@link io.vedette.node.stats.CopyStats}, which holds the
 * counters. Subsystems report to a {@link io.vedette.node.stats.StatsSink}, so INFO, Prometheus and
 * the dashboard show the same values.
 */
package io.vedette.node.stats;
