package io.vedette.node.subsystem.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.lease.SuspendAwareClock;
import org.junit.jupiter.api.Test;

class SuspendedClocksTest {
  private long machineMs = 1_000;

  private final SuspendedClocks clocks =
      new SuspendedClocks(() -> machineMs * 1_000_000, () -> 50_000 + machineMs);

  private final SuspendAwareClock leases =
      new SuspendAwareClock(clocks::monotonicMs, clocks::wallMs);

  @Test
  void aSuspendStopsTheMonotonicClockButNotTheWallOrLeaseClock() {
    clocks.beginSuspend(false);
    machineMs += 3_000;
    assertThat(clocks.monotonicMs()).isEqualTo(1_000);
    assertThat(clocks.wallMs()).isEqualTo(54_000);
    assertThat(leases.nowMs()).isEqualTo(4_000);
  }

  @Test
  void aFreezeStopsAllClocks() {
    clocks.beginSuspend(true);
    machineMs += 3_000;
    assertThat(clocks.wallMs()).isEqualTo(51_000);
    assertThat(clocks.monotonicMs()).isEqualTo(1_000);
    assertThat(leases.nowMs()).isEqualTo(1_000);
  }

  @Test
  void clocksLoseNoTimeWhileTheProcessRuns() {
    clocks.beginSuspend(true);
    for (int i = 0; i < 100; i++) {
      machineMs += 100;
      assertThat(clocks.monotonicMs()).isEqualTo(machineMs);
    }
    clocks.wake();
    machineMs += 3_000;
    assertThat(clocks.monotonicMs()).isEqualTo(machineMs);
    assertThat(clocks.wallMs()).isEqualTo(50_000 + machineMs);
  }
}
