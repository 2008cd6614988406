package io.vedette.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LogRateLimiterTest {
  private final LogRateLimiter limiter = LogRateLimiter.oncePerMinute();

  @Test
  void reportsSuppressedLinesInTheNextMinute() {
    assertThat(limiter.filter("kind", "a", 0)).contains("a");
    assertThat(limiter.filter("kind", "b", 1)).isEmpty();
    assertThat(limiter.filter("kind", "c", 59_999)).isEmpty();
    assertThat(limiter.filter("kind", "d", 60_000)).contains("d (similar lines suppressed: 2)");
    assertThat(limiter.filter("kind", "e", 120_000)).contains("e");
  }

  @Test
  void ignoresOnlyThePeerWhenItComparesLines() {
    assertThat(limiter.filter("shard-1 closed /127.0.0.1:5001")).isPresent();
    assertThat(limiter.filter("shard-1 closed /[0:0:0:0:0:0:0:1]:5002")).isEmpty();
    assertThat(limiter.filter("shard-2 closed /127.0.0.1:5001")).isPresent();
  }
}
