package io.vedette.sentinel.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TickSchedulerTest {
  private final TickScheduler pace = new TickScheduler(200, 0);

  @Test
  void anIdleSentinelSleepsUntilTheNextHealthChecks() {
    pace.ticked(10_003);
    assertThat(pace.dueMs()).isEqualTo(10_200);
  }

  @Test
  void anEventTemporarilyShortensTheTickInterval() {
    pace.ticked(10_003);
    pace.alert(10_050);
    assertThat(pace.dueMs()).isEqualTo(10_070);
    pace.ticked(12_049);
    assertThat(pace.dueMs()).isEqualTo(12_069);
    pace.ticked(12_069);
    assertThat(pace.dueMs()).isEqualTo(12_200);
  }

  @Test
  void frequentEventsDoNotPostponeTicks() {
    pace.ticked(100);
    pace.alert(119);
    assertThat(pace.dueMs()).isEqualTo(120);
  }

  @Test
  void theAwakeClockCountsPlannedSleepButNotProcessPauses() {
    AwakeClock awake = new AwakeClock(0);
    awake.expectSleep(200);
    assertThat(awake.at(150)).isEqualTo(150);
    awake.tick(900);
    assertThat(awake.ms()).isEqualTo(200 + AwakeClock.LATE_MS);
  }
}
