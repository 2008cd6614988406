package io.vedette.runtime.retry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BackoffTest {
  private final Backoff backoff = new Backoff(5, 100);

  @Test
  void theDelayDoublesUpToTheLimit() {
    assertThat(LongStream.rangeClosed(1, 7).map(backoff::delayMs))
        .containsExactly(5L, 10L, 20L, 40L, 80L, 100L, 100L);
  }

  @Test
  void theDelayDoesNotOverflow() {
    assertThat(LongStream.rangeClosed(6, 200).map(backoff::delayMs)).containsOnly(100L);
    assertThat(backoff.delayMs(Long.MAX_VALUE)).isEqualTo(100);
  }
}
