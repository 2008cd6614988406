package io.vedette.node.subsystem.aof;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FsyncWaitPolicyTest {
  private final FsyncWaitPolicy resting = new FsyncWaitPolicy();

  @Test
  void waitsForFsyncIfAtLeastHalfOfTheServedClientsNeedIt() {
    handle(10);
    assertThat(resting.decideToWait(5)).isTrue();
    handle(10);
    assertThat(resting.decideToWait(4)).isFalse();
    handle(3);
    assertThat(resting.decideToWait(2)).as("counted since the last fsync").isTrue();
    assertThat(resting.decideToWait(0)).as("nobody waits").isFalse();
  }

  @Test
  void stopsWaitingForASlowDiskButRetriesPeriodically() {
    for (int i = 0; i < RetryThrottle.MAX_CONSECUTIVE_FAILURES; i++) {
      assertThat(resting.decideToWait(1)).isTrue();
      resting.ended(false);
    }
    for (int i = 1; i < RetryThrottle.TRY_EVERY; i++) {
      assertThat(resting.decideToWait(1)).isFalse();
    }
    assertThat(resting.decideToWait(1)).as("a try").isTrue();
    resting.ended(true);
    assertThat(resting.decideToWait(1)).as("quick again").isTrue();
  }

  @Test
  void tellsWhetherTheLastFsyncWasWaitedFor() {
    assertThat(resting.decideToWait(1)).isTrue();
    resting.ended(true);
    assertThat(resting.isEnded()).isTrue();

    handle(3);
    assertThat(resting.decideToWait(1)).isFalse();
    assertThat(resting.isEnded()).isFalse();
  }

  private void handle(int messages) {
    for (int i = 0; i < messages; i++) {
      resting.handled();
    }
  }
}
