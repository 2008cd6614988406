package io.vedette.node.machine;

import static io.vedette.node.machine.LiveMemoryEstimate.PROGRAM_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LiveMemoryEstimateTest {
  private final LiveMemoryEstimate estimate = new LiveMemoryEstimate();
  private long nowMs;

  @Test
  void onlyAFullCollectionRaisesTheUncountedMemory() {
    estimate.onCounted(1_000);
    estimate.onCollection(PROGRAM_BYTES + 9_000);
    assertThat(estimate.uncountedBytes()).isZero();
    measureTwice(PROGRAM_BYTES + 1_500);
    assertThat(estimate.excessBytes()).isEqualTo(500);
    estimate.onCollection(PROGRAM_BYTES + 1_200);
    assertThat(estimate.excessBytes()).isEqualTo(200);
    estimate.onCollection(0);
    assertThat(estimate.uncountedBytes()).isZero();
  }

  @Test
  void dataDeletedDuringAGcIsNotTreatedAsUntrackedMemory() {
    estimate.onCounted(1_000);
    estimate.onCounted(-1_000);
    measureTwice(1_000);
    assertThat(estimate.uncountedBytes()).isZero();
    measureTwice(1_000);
    assertThat(estimate.uncountedBytes()).isEqualTo(1_000);
  }

  @Test
  void dataBeingLoadedIsNotTreatedAsUntrackedMemory() {
    estimate.onLoading(true);
    measureTwice(1_000);
    estimate.onCounted(2_000);
    estimate.onLoading(false);
    assertThat(estimate.uncountedBytes()).isZero();
    measureTwice(2_500);
    assertThat(estimate.uncountedBytes()).isEqualTo(500);
  }

  @Test
  void measurementsTakeATenthOfTheTimeAtMost() {
    estimate.onFullCollection(0, 700, 1_000);
    assertThat(estimate.isMeasurementDue(60_000)).isFalse();
    estimate.requestMeasurement();
    assertThat(estimate.isMeasurementDue(7_999)).isFalse();
    assertThat(estimate.isMeasurementDue(8_000)).isTrue();
  }

  @Test
  void onlyTheLowestMeasurementOfAPeriodCounts() {
    estimate.onFullCollection(9_000, 1, 0);
    estimate.onFullCollection(100, 1, 1);
    assertThat(estimate.uncountedBytes()).isZero();
    estimate.onFullCollection(9_000, 1, LiveMemoryEstimate.CONFIRMATION_MS);
    assertThat(estimate.uncountedBytes()).isEqualTo(100);
  }

  private void measureTwice(long liveBytes) {
    estimate.onFullCollection(liveBytes, 1, nowMs);
    nowMs += LiveMemoryEstimate.CONFIRMATION_MS;
    estimate.onFullCollection(liveBytes, 1, nowMs);
  }
}
