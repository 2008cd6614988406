package io.vedette.control;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DeferredStartTest {
  private final DeferredStart moment = new DeferredStart(500_000, 1_000);

  @Test
  void measuresIdleTimeOnlySinceTheLastPoll() {
    assertThat(moment.poll(501_000, 41_000)).isFalse();
    assertThat(moment.poll(501_700, 42_000)).isFalse();
    assertThat(moment.poll(502_500, 43_000)).isTrue();
  }

  @Test
  void startsAfterTheMaximumDelayOnABusyMachine() {
    assertThat(moment.poll(500_000, DeferredStart.MAX_DELAY_MS)).isFalse();
    assertThat(moment.poll(500_000, 1_000 + DeferredStart.MAX_DELAY_MS)).isTrue();
  }

  @Test
  void waitsForTheMinimumDelayOnAnIdleMachine() {
    assertThat(moment.poll(600_000, DeferredStart.MIN_DELAY_MS)).isFalse();
    assertThat(moment.poll(700_000, 1_000 + DeferredStart.MIN_DELAY_MS)).isTrue();
  }
}
