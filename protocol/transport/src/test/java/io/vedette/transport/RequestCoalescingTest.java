package io.vedette.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RequestCoalescingTest {
  private final RequestCoalescing coalescing = new RequestCoalescing();
  private final long[] heardNs = new long[1000];
  private long nowNs;

  @BeforeEach
  void allowPauses() {
    coalescing.setMaxPause(100_000);
  }

  @Test
  void pausesStayWithinTheLimitUnderLoad() {
    assertThat(pauseUs(10, request -> request % 1000)).isEqualTo(100);
    coalescing.setMaxPause(0);
    assertThat(pauseUs(10, request -> request % 1000)).isZero();
  }

  @Test
  void pausesAreShorterWhenEachConnectionSendsMoreOften() {
    assertThat(pauseUs(10, request -> request % 30)).isEqualTo(50);
    assertThat(pauseUs(10, request -> request % 8)).isZero();
  }

  @Test
  void oneFastClientDisablesPauses() {
    assertThat(pauseUs(10, request -> request % 10 == 0 ? 0 : request % 1000)).isZero();
  }

  @Test
  void doesNotPauseAtALowRequestRate() {
    assertThat(pauseUs(100, request -> request % 1000)).isZero();
  }

  @Test
  void aLoopSleepsWhenTheLoadEnds() {
    assertThat(pauseUs(10, request -> request % 1000)).isPositive();
    assertThat(coalescing.endTurn()).isZero();
  }

  @Test
  void aRequestLongAfterABurstIsNotDelayed() {
    assertThat(pauseUs(10, request -> request % 1000)).isPositive();
    coalescing.startTurn(nowNs + 1_000_000_000);
    coalescing.onRequests(heardNs[0]);
    assertThat(coalescing.endTurn()).isZero();
  }

  @Test
  void pausesForABusyStream() {
    assertThat(streamPauseNs(100, () -> {})).isEqualTo(RequestCoalescing.STREAM_PAUSE_NS);
    assertThat(coalescing.endTurn()).as("after a turn without input").isZero();
  }

  @Test
  void doesNotPauseForASlowStream() {
    assertThat(streamPauseNs(1000, () -> {})).isZero();
  }

  @Test
  void doesNotPauseForAStreamWhenCoalescingIsOff() {
    coalescing.setMaxPause(0);
    assertThat(streamPauseNs(100, () -> {})).isZero();
  }

  @Test
  void doesNotPauseForAStreamThatAClientWaitsFor() {
    assertThat(streamPauseNs(100, coalescing::onAwaitedInput)).isZero();
    nowNs += RequestCoalescing.CLIENTS_ACTIVE_NS;
    assertThat(streamPauseNs(100, () -> {})).isPositive();
  }

  @Test
  void doesNotPauseForAStreamSoonAfterARequest() {
    assertThat(streamPauseNs(100, () -> {})).isPositive();
    coalescing.onRequests(heardNs[0]);
    assertThat(coalescing.endTurn()).isZero();
    assertThat(streamPauseNs(10, () -> {})).isZero();
  }

  /** Returns the pause after many replicated commands that arrive at this interval. */
  private long streamPauseNs(int everyUs, Runnable inEachTurn) {
    long pauseNs = 0;
    for (int command = 0; command < 4 * RequestCoalescing.WINDOW; command++) {
      nowNs += everyUs * 1000L;
      coalescing.startTurn(nowNs);
      coalescing.onStream(1);
      inEachTurn.run();
      pauseNs = coalescing.endTurn();
    }
    return pauseNs;
  }

  /** Returns the pause after many requests that arrive at this interval on these connections. */
  private long pauseUs(int everyUs, IntUnaryOperator connection) {
    long pauseNs = 0;
    for (int request = 0; request < 10 * RequestCoalescing.WINDOW; request++) {
      int from = connection.applyAsInt(request);
      heardNs[from] = coalescing.onRequests(heardNs[from]);
      nowNs += everyUs * 1000L;
      pauseNs = coalescing.endTurn();
      coalescing.startTurn(nowNs);
    }
    return pauseNs / 1000;
  }
}
