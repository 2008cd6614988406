package io.vedette.node.subsystem.aof;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.DiskHealth;
import org.junit.jupiter.api.Test;

class DiskMonitorTest {
  private static final int TICK_MS = 100;
  private static final long IDLE = 0;

  private final DiskMonitor monitor = new DiskMonitor();
  private long nowMs;

  @Test
  void aTaskThatNeverFinishesMarksTheDiskSlowThenStalledThenHungThenFailed() {
    run(1, 1_000);
    assertThat(monitor.health()).isEqualTo(DiskHealth.SLOW);
    run(1, 2_000);
    assertThat(monitor.health()).isEqualTo(DiskHealth.STALLED);
    assertThat(monitor.isHung(() -> 1)).isFalse();
    run(1, 2_000);
    assertThat(monitor.isHung(() -> 1)).isTrue();
    assertThat(monitor.isHung(() -> 2)).isFalse();
    assertThat(monitor.isHung(() -> IDLE)).isFalse();
    run(1, 4_500);
    assertThat(monitor.health()).isEqualTo(DiskHealth.STALLED);
    run(1, 1_000);
    assertThat(monitor.health()).isEqualTo(DiskHealth.FAILED);
  }

  @Test
  void aBusyDiskThatFinishesItsTasksIsHealthy() {
    for (int task = 1; task <= 100; task++) {
      run(task, 300);
    }
    assertThat(monitor.health()).isEqualTo(DiskHealth.OK);
  }

  @Test
  void aDiskThatRecoversStaysSlowForThirtySeconds() {
    monitor.tick(IDLE, true, nowMs);
    assertThat(monitor.health()).isEqualTo(DiskHealth.FAILED);
    run(IDLE, 29_000);
    assertThat(monitor.health()).isEqualTo(DiskHealth.SLOW);
    run(IDLE, 1_000);
    assertThat(monitor.health()).isEqualTo(DiskHealth.OK);
  }

  @Test
  void aPauseOfTheProcessIsNotBlamedOnTheDisk() {
    run(1, TICK_MS);
    nowMs += 60_000;
    run(1, TICK_MS);
    assertThat(monitor.health()).isEqualTo(DiskHealth.OK);
  }

  @Test
  void theSlowestOperationIsRememberedUnlessItHung() {
    run(1, 3_000);
    run(2, 1_000);
    run(3, 9_000);
    run(IDLE, 1_000);
    assertThat(monitor.slowestOperationMs()).isEqualTo(3_000 - TICK_MS);
    run(IDLE, 30_000);
    assertThat(monitor.slowestOperationMs()).isZero();
  }

  private void run(long task, int durationMs) {
    for (int passedMs = 0; passedMs < durationMs; passedMs += TICK_MS) {
      nowMs += TICK_MS;
      monitor.tick(task, false, nowMs);
    }
  }
}
