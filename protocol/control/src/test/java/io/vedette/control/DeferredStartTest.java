package io.vedette.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.DeferredStart.Decision;
import org.junit.jupiter.api.Test;

class DeferredStartTest {
  private final DeferredStart moment = new DeferredStart(500_000, 1_000);

  @Test
  void measuresIdleTimeOnlySinceTheLastPoll() {
    assertThat(moment.poll(501_000, 41_000)).isEqualTo(Decision.WAIT);
    assertThat(moment.poll(501_700, 42_000)).isEqualTo(Decision.WAIT);
    assertThat(moment.poll(502_500, 43_000)).isEqualTo(Decision.START);
  }

  @Test
  void needsAPermitOnABusyMachineUntilTheMaximumDelay() {
    assertThat(moment.poll(500_000, DeferredStart.OVERDUE_MS)).isEqualTo(Decision.WAIT);
    assertThat(moment.poll(500_000, 1_000 + DeferredStart.OVERDUE_MS)).isEqualTo(Decision.OVERDUE);
    assertThat(moment.poll(500_000, 1_000 + DeferredStart.MAX_DELAY_MS)).isEqualTo(Decision.START);
  }

  @Test
  void overdueProcessesStartOneAtATime() {
    StartPermits permits = new StartPermits();
    assertThat(permits.tryAcquire(-5)).isTrue();
    assertThat(permits.tryAcquire(-5)).isFalse();
    assertThat(permits.tryAcquire(StartPermits.INTERVAL_MS - 6)).isFalse();
    assertThat(permits.tryAcquire(StartPermits.INTERVAL_MS - 5)).isTrue();
  }

  @Test
  void waitsForTheMinimumDelayOnAnIdleMachine() {
    assertThat(moment.poll(600_000, DeferredStart.MIN_DELAY_MS)).isEqualTo(Decision.WAIT);
    assertThat(moment.poll(700_000, 1_000 + DeferredStart.MIN_DELAY_MS)).isEqualTo(Decision.START);
  }
}
