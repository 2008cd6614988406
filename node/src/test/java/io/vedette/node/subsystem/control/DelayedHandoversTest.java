package io.vedette.node.subsystem.control;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DelayedHandoversTest {
  private final DelayedHandovers handovers = new DelayedHandovers();
  private long epoch;

  private void failAttempts(int count) {
    for (int i = 0; i < count; i++) {
      epoch++;
      assertThat(handovers.tryDelay(epoch, true)).isTrue();
      assertThat(handovers.tryDelay(epoch, true)).as("a repeated fence").isTrue();
    }
  }

  @Test
  void aSteadyPublisherDelaysEachOperationOnlyAFewTimes() {
    for (int operation = 0; operation < 2; operation++) {
      failAttempts(DelayedHandovers.MAX_ATTEMPTS);
      epoch++;
      assertThat(handovers.tryDelay(epoch, true)).isFalse();
      assertThat(handovers.tryDelay(epoch, true)).isFalse();
    }
  }

  @Test
  void anAcknowledgedFenceResetsTheAttemptCount() {
    failAttempts(DelayedHandovers.MAX_ATTEMPTS);
    assertThat(handovers.tryDelay(epoch, false)).isFalse();
    failAttempts(DelayedHandovers.MAX_ATTEMPTS);
  }
}
