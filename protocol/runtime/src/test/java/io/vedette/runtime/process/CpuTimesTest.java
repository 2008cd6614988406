package io.vedette.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CpuTimesTest {
  @Test
  void iowaitCountsAsIdleTime() {
    assertThat(CpuTimes.idleMs("cpu  11 2 33 400 50 6 7 8 0 0")).isEqualTo(4_500);
  }

  @Test
  void parsesAProcessNameWithSpacesAndParentheses() {
    assertThat(CpuTimes.parse("7 (a) b (c)) S 1 7 7 0 -1 4194560 9 0 0 0 250 30 0 0 20 0 1 0"))
        .isEqualTo(new CpuTimes(2.5, 0.3));
  }
}
