package io.vedette.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TcpAckTimeoutTest {
  private final TcpAckTimeout path = new TcpAckTimeout(0);

  @Test
  void theStallTimeGrowsWhileNoDataIsAcknowledged() {
    assertThat(path.check(1, 480, 500)).isZero();
    assertThat(path.check(2, 980, 1_000)).isEqualTo(500);
    assertThat(path.check(2, 1_480, 1_500)).isEqualTo(1_000);
    assertThat(path.check(2, 10, 2_000)).isZero();
  }

  @Test
  void idleTimeDoesNotCountTowardTheAckTimeout() {
    assertThat(path.check(0, 600_000, 500)).isZero();
    assertThat(path.check(1, 600_500, 1_000)).isEqualTo(500);
    assertThat(path.check(0, 499, 1_500)).isZero();
  }

  @Test
  void reportsNoDelayWhileNoSegmentIsUnacknowledged() {
    for (int i = 1; i <= 100; i++) {
      assertThat(path.check(0, 500L * i, 500L * i)).isZero();
    }
  }

  @Test
  void aStallOfTheEventLoopDoesNotCountAgainstThePeer() {
    assertThat(path.check(1, 3_000, 3_000)).isEqualTo(500);
  }
}
