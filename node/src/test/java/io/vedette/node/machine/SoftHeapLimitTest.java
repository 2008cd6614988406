package io.vedette.node.machine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SoftHeapLimitTest {
  private static final long MB = 1 << 20;
  private static final long SLOW_GC_MS = 10_000;

  @Test
  void addsHeadroomToLiveDataUpToTheHardLimit() {
    assertThat(SoftHeapLimit.of(0, SLOW_GC_MS, 0, 4096 * MB)).isEqualTo(256 * MB);
    assertThat(SoftHeapLimit.of(1000 * MB, SLOW_GC_MS, 0, 4096 * MB)).isEqualTo(1756 * MB);
    assertThat(SoftHeapLimit.of(3000 * MB, SLOW_GC_MS, 0, 4096 * MB)).isEqualTo(4096 * MB);
    assertThat(SoftHeapLimit.of(0, SLOW_GC_MS, 0, 125 * MB)).isEqualTo(125 * MB);
  }

  @Test
  void fastCollectionsReduceTheHeadroom() {
    assertThat(SoftHeapLimit.of(3000 * MB, 200, 0, 8192 * MB)).isEqualTo((3000 + 256 + 50) * MB);
  }

  @Test
  void offHeapValuesLowerTheHeapLimit() {
    assertThat(SoftHeapLimit.of(3000 * MB, SLOW_GC_MS, 1000 * MB, 4096 * MB)).isEqualTo(3096 * MB);
    assertThat(SoftHeapLimit.of(100 * MB, SLOW_GC_MS, 1000 * MB, 4096 * MB)).isEqualTo(406 * MB);
    assertThat(SoftHeapLimit.of(10 * MB, SLOW_GC_MS, 4000 * MB, 4096 * MB)).isEqualTo(96 * MB);
    assertThat(SoftHeapLimit.of(10 * MB, SLOW_GC_MS, 4090 * MB, 4096 * MB)).isEqualTo(64 * MB);
    assertThat(SoftHeapLimit.of(Long.MAX_VALUE / 2, SLOW_GC_MS, 0, 125 * MB)).isEqualTo(125 * MB);
  }
}
