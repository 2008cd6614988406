package io.vedette.control.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.wire.PeerState.Action;
import io.vedette.control.wire.PeerState.Phase;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PeerStateTest {
  private long nowMs = 1_000_000;
  private final PeerState state = new PeerState(nowMs);

  /** Ticks until there is an action, for at most the given time. */
  private Action within(int ms) {
    for (long endMs = nowMs + ms; nowMs < endMs; ) {
      nowMs += PeerState.TICK_MS;
      Action action = state.tick(nowMs);
      if (action != Action.NONE) {
        return action;
      }
    }
    return Action.NONE;
  }

  private void open() {
    state.onSend(nowMs);
    assertThat(within((int) PeerState.BACKOFF.maxMs() + 200)).isEqualTo(Action.CONNECT);
    state.onConnecting(nowMs);
    state.onConnected(nowMs);
    state.onOpen(nowMs);
  }

  @Test
  void connectsOnlyWhenThereIsAMessageToSend() {
    assertThat(within(5_000)).isEqualTo(Action.NONE);
    state.onSend(nowMs);
    assertThat(within(100)).isEqualTo(Action.CONNECT);
  }

  @Test
  void closesEveryUnresponsiveConnectionWithinThreeSeconds() {
    open();
    for (int round = 0; round < 3; round++) {
      state.onSend(nowMs);
      long saidMs = nowMs;
      assertThat(within(1_100)).isEqualTo(Action.PING);
      assertThat(within(3_000)).isEqualTo(Action.DISCONNECT);
      assertThat(nowMs - saidMs).isLessThanOrEqualTo(3_000);
      state.onClosed(false, nowMs);
      open();
    }
  }

  @Test
  void aPeerThatAnswersKeepsItsConnection() {
    open();
    for (int i = 0; i < 100; i++) {
      state.onSend(nowMs);
      if (within(200) == Action.PING) {
        state.onPong();
      }
      assertThat(state.phase()).isEqualTo(Phase.OPEN);
      assertThat(state.silentMs(nowMs)).isLessThan(PeerState.PING_INTERVAL_MS + 300);
    }
  }

  @Test
  void anAttemptThatHangsIsReplacedWithinASecond() {
    state.onSend(nowMs);
    assertThat(within(100)).isEqualTo(Action.CONNECT);
    state.onConnecting(nowMs);
    assertThat(within(PeerState.CONNECT_TIMEOUT_MS)).isEqualTo(Action.DISCONNECT);
    state.onClosed(false, nowMs);
    state.onSend(nowMs);
    assertThat(within(100)).isEqualTo(Action.CONNECT);
  }

  /** Lets a handshake time out, and returns how long that took. */
  private long timeOutHandshake() {
    state.onConnecting(nowMs);
    state.onConnected(nowMs);
    long startMs = nowMs;
    assertThat(within(60_000)).isEqualTo(Action.DISCONNECT);
    state.onClosed(false, nowMs);
    return nowMs - startMs;
  }

  @Test
  void aPeerWhoseHandshakesAreAllSlowGetsMoreTime() {
    assertThat(LongStream.range(0, 4).map(_ -> timeOutHandshake()))
        .containsExactly(1_500L, 3_000L, 6_000L, 6_000L);
    open();
    state.onClosed(false, nowMs);
    assertThat(timeOutHandshake()).isEqualTo(1_500);
  }

  @Test
  void aLocalPauseDoesNotCountAsPeerSilence() {
    open();
    state.onSend(nowMs);
    assertThat(within(1_100)).isEqualTo(Action.PING);
    nowMs += 60_000;
    assertThat(state.tick(nowMs)).isEqualTo(Action.NONE);
    assertThat(state.silentMs(nowMs)).isLessThan(PeerState.SILENT_MS);
    state.onPong();
    assertThat(state.silentMs(nowMs)).isZero();
  }

  @Test
  void aPeerThatConnectsIsDialledWithoutBackoff() {
    state.onConnecting(nowMs);
    state.onConnected(nowMs);
    state.onClosed(true, nowMs);
    state.onPeerGreeting(nowMs);
    state.onSend(nowMs);
    assertThat(within(100)).isEqualTo(Action.CONNECT);
  }

  @Test
  void pausesBetweenRefusedAttemptsGrowToALimit() {
    long lastMs = nowMs;
    for (int i = 0; i < 10; i++) {
      state.onSend(nowMs);
      assertThat(within((int) PeerState.BACKOFF.maxMs() + 100)).isEqualTo(Action.CONNECT);
      lastMs = nowMs;
      state.onConnecting(nowMs);
      state.onClosed(true, nowMs);
    }
    state.onSend(nowMs);
    assertThat(within(2_000)).isEqualTo(Action.CONNECT);
    assertThat(nowMs - lastMs).isBetween(600L, 900L);
  }

  @Test
  void anIdlePeerDoesNotCountAsSilent() {
    state.onSend(nowMs);
    within(PeerState.SILENT_MS);
    assertThat(state.silentMs(nowMs)).isPositive();
    nowMs += PeerState.IDLE_TIMEOUT_MS;
    assertThat(state.isIdle(nowMs)).isTrue();
    assertThat(state.silentMs(nowMs)).isZero();
  }

  /** Exchanges a message in each direction on every tick, and returns the number of pings. */
  private int exchangeMessages(int ms) {
    int pings = 0;
    for (int i = 0; i < ms / PeerState.TICK_MS; i++) {
      state.onSend(nowMs);
      state.onReceived(nowMs);
      if (within(PeerState.TICK_MS) == Action.PING) {
        pings++;
        state.onPong();
      }
      assertThat(state.silentMs(nowMs)).isLessThan(PeerState.PING_INTERVAL_MS);
    }
    return pings;
  }

  @Test
  void aPeerThatKeepsSendingIsPingedRarely() {
    open();
    assertThat(exchangeMessages(4 * PeerState.MAX_PING_INTERVAL_MS)).isEqualTo(4);
  }

  @Test
  void skippedPingsDoNotDelayTheDetectionOfAPartition() {
    open();
    assertThat(exchangeMessages(2_000)).isZero();
    assertThat(within(PeerState.PING_INTERVAL_MS)).isEqualTo(Action.PING);
    assertThat(within(PeerState.PING_TIMEOUT_MS)).isEqualTo(Action.DISCONNECT);
  }

  @Test
  void aPeerThatReceivesNothingIsPingedAtOnce() {
    open();
    assertThat(exchangeMessages(2_000)).isZero();
    state.onPeerMissesTraffic();
    assertThat(exchangeMessages(PeerState.TICK_MS)).isOne();
  }

  @Test
  void aPeerThatReconnectsIsPingedAtOnce() {
    open();
    assertThat(exchangeMessages(2_000)).isZero();
    state.onPeerGreeting(nowMs);
    assertThat(exchangeMessages(PeerState.TICK_MS)).isOne();
  }

  @Test
  void incomingTrafficOpensAndKeepsTheConnection() {
    state.onReceived(nowMs);
    assertThat(within(PeerState.TICK_MS)).isEqualTo(Action.CONNECT);
    nowMs += PeerState.IDLE_TIMEOUT_MS;
    state.onReceived(nowMs);
    assertThat(state.isIdle(nowMs)).isFalse();
  }
}
