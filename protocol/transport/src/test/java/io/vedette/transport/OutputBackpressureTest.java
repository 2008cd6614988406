package io.vedette.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OutputBackpressureTest {
  private static final long MB = 1024 * 1024;

  @Test
  void connectionsHoldTheSharedBudgetUntilReleased() {
    OutputBackpressure room = new OutputBackpressure(10 * MB);
    OutputBackpressure.Share slow = room.share();
    OutputBackpressure.Share other = room.share();
    assertThat(slow.covers(8 * MB)).isTrue();
    assertThat(other.covers(2 * MB + 1)).isFalse();
    assertThat(other.covers(2 * MB)).as("what is left").isTrue();
    assertThat(slow.covers(8 * MB)).as("what it has").isTrue();
    assertThat(slow.covers(9 * MB)).isFalse();
    other.release();
    other.release();
    assertThat(slow.covers(10 * MB)).isTrue();
    assertThat(other.covers(1)).isFalse();
  }

  @Test
  void oneConnectionGetsNoMoreThanItsLimit() {
    OutputBackpressure.Share share = new OutputBackpressure(Long.MAX_VALUE).share();
    assertThat(share.covers(OutputBackpressure.MAX_CLIENT_BYTES)).isTrue();
    assertThat(share.covers(OutputBackpressure.MAX_CLIENT_BYTES + 1)).isFalse();
  }
}
