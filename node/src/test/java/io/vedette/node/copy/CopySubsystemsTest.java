package io.vedette.node.copy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CopySubsystemsTest {
  @Test
  void everyPrometheusMetricHasAUniqueNameAScaleAndHelpText() {
    assertThat(CopySubsystems.metrics().lines())
        .hasSizeGreaterThan(50)
        .allMatch(line -> line.matches("\\w+ (redis|vedette)_\\w+ 1(e-\\d)? \\S.+"))
        .extracting(line -> line.split(" ")[1])
        .doesNotHaveDuplicates();
  }
}
