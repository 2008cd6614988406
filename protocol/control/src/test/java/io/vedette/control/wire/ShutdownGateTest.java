package io.vedette.control.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShutdownGateTest {
  private static final long TIMEOUT_MS = 100_000;

  private long nowMs;

  /**
   * Returns how long the gate waits.
   *
   * @param replies by time, one character per sentinel: y consents, n objects, x times out, and ?
   *     has not replied yet
   */
  private long delayMs(long timeoutMs, LongFunction<String> replies) {
    new ShutdownGate(
            () -> replies.apply(nowMs).chars().mapToObj(ShutdownGateTest::reply).toList(),
            () -> nowMs,
            ms -> nowMs += ms)
        .await(timeoutMs);
    return nowMs;
  }

  private static CompletableFuture<String> reply(int kind) {
    return switch (kind) {
      case 'y' -> CompletableFuture.completedFuture("");
      case 'n' -> CompletableFuture.completedFuture("node-1 is down");
      case 'x' -> CompletableFuture.failedFuture(new TimeoutException());
      default -> new CompletableFuture<>();
    };
  }

  @ParameterizedTest
  @CsvSource({"yyy,0", "yy?,0", "nyy,0", "yxx,0", "ynx,100000", "nxx,100000", "xxx,10000"})
  void aMajorityDecidesAndOtherwiseAnyObjection(String replies, long expectedMs) {
    assertThat(delayMs(TIMEOUT_MS, _ -> replies)).isEqualTo(expectedMs);
  }

  @Test
  void aShortSilenceDoesNotEndTheWait() {
    assertThat(
            delayMs(TIMEOUT_MS, ms -> ms >= 50_000 ? "yyy" : ms / 5_000 % 2 == 0 ? "nnn" : "xxx"))
        .isEqualTo(50_000);
  }

  @Test
  void theGateIsOffWithoutATimeout() {
    assertThat(delayMs(0, _ -> "???")).isZero();
  }
}
