package io.vedette.http.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class MetricSetTest {
  @Test
  void theFirstOfTwoSamplesWithTheSameLabelsIsReported() {
    MetricSet metrics = new MetricSet();
    for (int value = 1; value <= 2; value++) {
      metrics.gauge("g", "help", value, "a", "b");
      metrics.counter("c_total", "help", value, "a", "b");
      metrics.summary("s", "help", value, value, "a", "b");
      metrics.histogram("h", "help", new double[0], new long[] {value}, value, "a", "b");
    }
    assertThat(new String(metrics.answer().body(), StandardCharsets.UTF_8))
        .contains("g{a=\"b\"} 1")
        .doesNotContain("} 2");
  }
}
