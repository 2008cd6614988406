package io.vedette.http.metrics;

import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.prometheus.metrics.model.snapshots.SummarySnapshot;
import io.vedette.http.WebResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Builds the response to one Prometheus scrape. Samples of the same metric may be added in any
 * order, for example from several shard copies. Not thread-safe.
 *
 * <p>Labels are passed as alternating names and values. Of several samples with the same name and
 * labels, only the first is reported, because a duplicate would fail the whole scrape.
 */
public final class MetricSet {
  private static final PrometheusTextFormatWriter FORMAT = PrometheusTextFormatWriter.create();
  private static final String TOTAL = "_total";

  private final Map<String, MetricSnapshot.Builder<?>> byName = new LinkedHashMap<>();
  private final Set<Series> series = new HashSet<>();

  private record Series(String name, Labels labels) {}

  private <B extends MetricSnapshot.Builder<B>> B of(
      Class<B> kind, Supplier<B> builder, String name, String help) {
    return kind.cast(
        byName.computeIfAbsent(name, unknown -> builder.get().name(unknown).help(help)));
  }

  public void gauge(String name, String help, double value, String... labels) {
    Labels key = Labels.of(labels);
    if (!series.add(new Series(name, key))) {
      return;
    }
    of(GaugeSnapshot.Builder.class, GaugeSnapshot::builder, name, help)
        .dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder().value(value).labels(key).build());
  }

  /** Adds a counter sample. The name must end in {@code _total}. */
  public void counter(String name, String help, double value, String... labels) {
    if (!name.endsWith(TOTAL)) {
      throw new IllegalArgumentException(name);
    }
    Labels key = Labels.of(labels);
    if (!series.add(new Series(name, key))) {
      return;
    }
    String base = name.substring(0, name.length() - TOTAL.length());
    of(CounterSnapshot.Builder.class, CounterSnapshot::builder, base, help)
        .dataPoint(
            CounterSnapshot.CounterDataPointSnapshot.builder().value(value).labels(key).build());
  }

  /** Adds a summary with a count and a sum. */
  public void summary(String name, String help, long count, double sum, String... labels) {
    Labels key = Labels.of(labels);
    if (!series.add(new Series(name, key))) {
      return;
    }
    of(SummarySnapshot.Builder.class, SummarySnapshot::builder, name, help)
        .dataPoint(
            SummarySnapshot.SummaryDataPointSnapshot.builder()
                .count(count)
                .sum(sum)
                .labels(key)
                .build());
  }

  /**
   * Adds a histogram.
   *
   * @param highest the ascending upper bounds of all buckets except the last, which is unbounded
   * @param counts the count of each bucket
   */
  public void histogram(
      String name, String help, double[] highest, long[] counts, double sum, String... labels) {
    Labels key = Labels.of(labels);
    if (!series.add(new Series(name, key))) {
      return;
    }
    ClassicHistogramBuckets.Builder buckets = ClassicHistogramBuckets.builder();
    for (int i = 0; i < counts.length; i++) {
      buckets.bucket(i < highest.length ? highest[i] : Double.POSITIVE_INFINITY, counts[i]);
    }
    of(HistogramSnapshot.Builder.class, HistogramSnapshot::builder, name, help)
        .dataPoint(
            HistogramSnapshot.HistogramDataPointSnapshot.builder()
                .classicHistogramBuckets(buckets.build())
                .sum(sum)
                .labels(key)
                .build());
  }

  /** Returns all metrics in the Prometheus text format. */
  public WebResponse answer() {
    MetricSnapshots.Builder all = MetricSnapshots.builder();
    byName.values().forEach(metric -> all.metricSnapshot(metric.build()));
    ByteArrayOutputStream text = new ByteArrayOutputStream(64 * 1024);
    try {
      FORMAT.write(text, all.build(), EscapingScheme.ALLOW_UTF8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new WebResponse(200, PrometheusTextFormatWriter.CONTENT_TYPE, text.toByteArray());
  }
}
