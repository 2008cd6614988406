package io.vedette.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.Timeout;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressDetectorTest {
  private static final long MS = 1_000_000;

  private final ProgressDetector movement = new ProgressDetector(0);

  @Test
  void lowCpuUseWithoutOutputCountsAsProgressOnlyForALimitedTime() {
    ProgressDetector idling = new ProgressDetector(0);
    ProgressDetector loading = new ProgressDetector(0);
    for (long nowMs = 0; nowMs <= 600_000; nowMs += 5_000) {
      idling.recordCpuTime(1, nowMs * 100_000, nowMs);
      loading.recordCpuTime(1, nowMs * 900_000, nowMs);
    }
    assertThat(idling.quietMs(600_000)).isBetween(295_000L, 305_000L);
    assertThat(loading.quietMs(600_000)).isZero();
  }

  @Test
  void cpuUseCountsAsProgress() {
    for (int second = 0; second <= 60; second++) {
      movement.recordCpuTime(7, second * 100 * MS, second * 1000);
    }
    assertThat(movement.quietMs(60_000)).isLessThan(6_000);
  }

  @Test
  void theCpuTimeOfAnIdleProcessDoesNotCountAsProgress() {
    for (int second = 0; second <= 60; second++) {
      movement.recordCpuTime(7, second * 10 * MS, second * 1000);
    }
    assertThat(movement.quietMs(60_000)).isEqualTo(60_000);
  }

  @Test
  void repeatedLogLinesDoNotCountAsProgress() {
    movement.recordOutput(List.of("17:00:01 cannot reach 127.0.0.1:7000"), 1_000);
    movement.recordOutput(List.of("17:00:09 cannot reach 127.0.0.1:7000"), 9_000);
    assertThat(movement.quietMs(10_000)).isEqualTo(9_000);
    movement.recordOutput(List.of("17:00:10 loaded"), 10_000);
    assertThat(movement.quietMs(10_000)).isZero();
  }

  @Test
  void timeoutExpiresAtItsLimitOrWhenProgressStops() {
    assertThat(Timeout.whileProgressing().hasExpired(86_400_000, 1_000)).isFalse();
    assertThat(Timeout.whileProgressing().hasExpired(40_000, 40_000)).isTrue();
    assertThat(Timeout.atMost(Duration.ofSeconds(5)).hasExpired(4_000, 4_000)).isFalse();
    assertThat(Timeout.atMost(Duration.ofSeconds(5)).hasExpired(5_000, 0)).isTrue();
  }

  @Test
  void waitingForACpuCountsAsProgressButAnOccasionalWakeUpDoesNot() {
    ProgressDetector idle = new ProgressDetector(0);
    for (int second = 0; second <= 600; second++) {
      movement.recordCpuTime(7, second * 10 * MS, second * 1000);
      movement.recordRunnable(7, true, second * 1000);
      idle.recordRunnable(7, second % 3 != 0, second * 1000);
    }
    assertThat(movement.quietMs(600_000)).isZero();
    assertThat(idle.quietMs(600_000)).isEqualTo(600_000);
  }
}
