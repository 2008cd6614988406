package io.vedette.control.lease;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SuspendAwareClockTest {
  private long monotonic = 5_000;
  private long wall = 1_700_000_000_000L;
  private final SuspendAwareClock clock = new SuspendAwareClock(() -> monotonic, () -> wall);

  @Test
  void includesTheTimeThatTheMachineWasSuspended() {
    pass(10);
    assertThat(clock.nowMs()).isEqualTo(5_010);
    wall += 3_000;
    pass(1);
    assertThat(clock.lastKnownMs()).isEqualTo(5_011);
    assertThat(clock.nowMs()).isEqualTo(8_011);
    pass(1);
    assertThat(clock.nowMs()).isEqualTo(8_012);
    assertThat(clock.lastKnownMs()).isEqualTo(8_012);
  }

  @Test
  void gradualWallClockCorrectionsDoNotCountAsASuspend() {
    for (int i = 0; i < 1_000; i++) {
      pass(1_000);
      wall++;
      clock.nowMs();
    }
    assertThat(clock.nowMs()).isEqualTo(1_005_000);
  }

  @Test
  void neverGoesBack() {
    wall -= 3_600_000;
    assertThat(clock.nowMs()).isEqualTo(5_000);
    wall += 2_000;
    assertThat(clock.nowMs()).isEqualTo(7_000);
  }

  private void pass(long ms) {
    monotonic += ms;
    wall += ms;
  }
}
