/**
 * Metrics in the Prometheus text format. {@link io.vedette.http.metrics.MetricSet} builds the
 * response to a scrape, and {@link io.vedette.http.metrics.JvmMetrics} adds the standard JVM
 * metrics.
 */
package io.vedette.http.metrics;
