package io.vedette.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShutdownGateTest {
  private static final long TIMEOUT_MS = 100_000;

  private long nowMs;

  /**
   * Returns how long the gate waits.
   *
   * @param replies by time, one character per sentinel: y consents, n objects, x times out
   */
  private long delayMs(long timeoutMs, LongFunction<String> replies) {
    new ShutdownGate(
            _ -> replies.apply(nowMs).chars().mapToObj(ShutdownGateTest::reply).toList(),
            () -> nowMs,
            ms -> nowMs += ms)
        .await(timeoutMs);
    return nowMs;
  }

  private static CompletableFuture<String> reply(int kind) {
    return switch (kind) {
      case 'y' -> CompletableFuture.completedFuture("");
      case 'n' -> CompletableFuture.completedFuture("node-1 is down");
      default -> CompletableFuture.failedFuture(new TimeoutException());
    };
  }

  @ParameterizedTest
  @CsvSource({"yyy,0", "nyy,100000", "yyx,10000", "ynx,100000", "nxx,100000", "xxx,10000"})
  void anyObjectionDelaysTheShutdown(String replies, long expectedMs) {
    assertThat(delayMs(TIMEOUT_MS, _ -> replies)).isEqualTo(expectedMs);
  }

  @ParameterizedTest
  @ValueSource(strings = {"xxx", "xxy", "yyy"})
  void aShortBreakInTheObjectionsDoesNotEndTheWait(String between) {
    assertThat(delayMs(TIMEOUT_MS, ms -> ms <= 50_000 && ms / 5_000 % 2 == 0 ? "nnn" : between))
        .isEqualTo(50_000 + ShutdownGate.QUIET_MS);
  }

  @Test
  void aSentinelThatHasJustCrashedIsNotCountedAsHealthy() {
    assertThat(delayMs(TIMEOUT_MS, ms -> ms < 3_000 ? "yyx" : "nnx")).isEqualTo(TIMEOUT_MS);
  }

  @Test
  void theGateIsOffWithoutATimeout() {
    assertThat(delayMs(0, _ -> "nnn")).isZero();
  }

  @Test
  void theGrantIsRenewedForALimitedTimeDespiteErrors() {
    List<String> subjects = new ArrayList<>();
    new ShutdownGate(
            subject -> {
              subjects.add(subject);
              return List.of(reply('x'));
            },
            () -> nowMs,
            ms -> nowMs += ms)
        .renewGrant(2_000);
    assertThat(subjects).hasSize(4).containsOnly(ShutdownGate.RENEWAL_SUBJECT);
  }
}
