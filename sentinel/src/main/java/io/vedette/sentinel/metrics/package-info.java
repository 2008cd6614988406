/**
 * A sentinel's Prometheus metrics and readiness check. Start with {@link
 * io.vedette.sentinel.metrics.SentinelMetrics}.
 */
package io.vedette.sentinel.metrics;
