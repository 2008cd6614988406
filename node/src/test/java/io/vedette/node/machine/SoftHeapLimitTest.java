package io.vedette.node.machine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SoftHeapLimitTest {
  private static final long MB = 1 << 20;
  private static final long SLOW_GC_MS = 10_000;
  private static final long HIGH_RATE_BYTES = 1000 * MB;

  @Test
  void addsHeadroomToLiveDataUpToTheHardLimit() {
    assertThat(SoftHeapLimit.of(0, HIGH_RATE_BYTES, SLOW_GC_MS, 0, 4096 * MB)).isEqualTo(256 * MB);
    assertThat(SoftHeapLimit.of(1000 * MB, HIGH_RATE_BYTES, SLOW_GC_MS, 0, 4096 * MB))
        .isEqualTo(1756 * MB);
    assertThat(SoftHeapLimit.of(3000 * MB, HIGH_RATE_BYTES, SLOW_GC_MS, 0, 4096 * MB))
        .isEqualTo(4096 * MB);
    assertThat(SoftHeapLimit.of(0, HIGH_RATE_BYTES, SLOW_GC_MS, 0, 125 * MB)).isEqualTo(125 * MB);
  }

  @Test
  void fastCollectionsReduceTheHeadroom() {
    assertThat(SoftHeapLimit.of(3000 * MB, HIGH_RATE_BYTES, 200, 0, 8192 * MB))
        .isEqualTo((3000 + 256 + 50) * MB);
  }

  @Test
  void offHeapValuesLowerTheHeapLimit() {
    assertThat(SoftHeapLimit.of(3000 * MB, HIGH_RATE_BYTES, SLOW_GC_MS, 1000 * MB, 4096 * MB))
        .isEqualTo(3096 * MB);
    assertThat(SoftHeapLimit.of(100 * MB, HIGH_RATE_BYTES, SLOW_GC_MS, 1000 * MB, 4096 * MB))
        .isEqualTo(406 * MB);
    assertThat(SoftHeapLimit.of(10 * MB, HIGH_RATE_BYTES, SLOW_GC_MS, 4000 * MB, 4096 * MB))
        .isEqualTo(96 * MB);
    assertThat(SoftHeapLimit.of(10 * MB, HIGH_RATE_BYTES, SLOW_GC_MS, 4090 * MB, 4096 * MB))
        .isEqualTo(64 * MB);
    assertThat(SoftHeapLimit.of(Long.MAX_VALUE / 2, HIGH_RATE_BYTES, SLOW_GC_MS, 0, 125 * MB))
        .isEqualTo(125 * MB);
  }

  @Test
  void theHeadroomFollowsTheAllocationRate() {
    assertThat(SoftHeapLimit.of(500 * MB, 1 * MB, 0, 0, 4096 * MB)).isEqualTo(596 * MB);
    assertThat(SoftHeapLimit.of(500 * MB, 150 * MB, 0, 0, 4096 * MB)).isEqualTo(650 * MB);
  }
}
