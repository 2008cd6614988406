package io.vedette.control.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.wire.PeerState.Action;
import io.vedette.control.wire.PeerState.Step;
import io.vedette.control.wire.PeerState.Way;
import org.junit.jupiter.api.Test;

class PeerStateTest {
  private long nowMs = 1_000_000;
  private final PeerState state = new PeerState(nowMs);

  /** Ticks until something else than nothing is wanted, for at most that long. */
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
    state.onMessage(nowMs);
    assertThat(within(PeerState.MAX_PAUSE_MS + 200)).isEqualTo(Action.DIAL);
    state.onDialling(nowMs);
    state.onConnected(nowMs);
    state.onGreeted(nowMs);
  }

  @Test
  void dialsOnlyForSomethingToSay() {
    assertThat(within(5_000)).isEqualTo(Action.NONE);
    assertThat(state.onMessage(nowMs)).isEqualTo(Way.SOON);
    assertThat(within(100)).isEqualTo(Action.DIAL);
  }

  @Test
  void aConnectionThatIsNotAnsweredIsGivenUpWithinThreeSecondsAgainAndAgain() {
    open();
    for (int round = 0; round < 3; round++) {
      assertThat(state.onMessage(nowMs)).isEqualTo(Way.CONNECTION);
      long saidMs = nowMs;
      assertThat(within(1_100)).isEqualTo(Action.ASK);
      assertThat(within(3_000)).isEqualTo(Action.GIVE_UP);
      assertThat(nowMs - saidMs).isLessThanOrEqualTo(3_000);
      state.onLost(false, nowMs);
      open();
    }
  }

  @Test
  void aPeerThatAnswersKeepsItsConnection() {
    open();
    for (int i = 0; i < 100; i++) {
      state.onMessage(nowMs);
      if (within(200) == Action.ASK) {
        state.onAnswer();
      }
      assertThat(state.step()).isEqualTo(Step.OPEN);
      assertThat(state.silentMs(nowMs)).isLessThan(PeerState.ASK_EVERY_MS + 300);
    }
  }

  @Test
  void anAttemptThatHangsIsReplacedWithinASecond() {
    state.onMessage(nowMs);
    assertThat(within(100)).isEqualTo(Action.DIAL);
    state.onDialling(nowMs);
    assertThat(within(PeerState.DIAL_MS)).isEqualTo(Action.GIVE_UP);
    state.onLost(false, nowMs);
    state.onMessage(nowMs);
    assertThat(within(100)).isEqualTo(Action.DIAL);
  }

  @Test
  void aProcessThatWasHeldUpDoesNotBlameItsPeers() {
    open();
    state.onMessage(nowMs);
    assertThat(within(1_100)).isEqualTo(Action.ASK);
    nowMs += 60_000;
    assertThat(state.tick(nowMs)).isEqualTo(Action.NONE);
    assertThat(state.silentMs(nowMs)).isLessThan(PeerState.SILENT_MS);
    state.onAnswer();
    assertThat(state.silentMs(nowMs)).isZero();
  }

  @Test
  void aPeerThatConnectsIsDialledWithoutBackoff() {
    state.onDialling(nowMs);
    state.onConnected(nowMs);
    state.onLost(true, nowMs);
    state.onPeerGreeting(nowMs);
    assertThat(state.onMessage(nowMs)).isEqualTo(Way.SOON);
    assertThat(within(100)).isEqualTo(Action.DIAL);
  }

  @Test
  void pausesBetweenRefusedAttemptsGrowToALimit() {
    long lastMs = nowMs;
    for (int i = 0; i < 10; i++) {
      state.onMessage(nowMs);
      assertThat(within(PeerState.MAX_PAUSE_MS + 100)).isEqualTo(Action.DIAL);
      lastMs = nowMs;
      state.onDialling(nowMs);
      state.onLost(true, nowMs);
    }
    state.onMessage(nowMs);
    assertThat(within(2_000)).isEqualTo(Action.DIAL);
    assertThat(nowMs - lastMs).isBetween(600L, 900L);
  }

  @Test
  void aPeerThatNobodyTalksToIsNotSilent() {
    state.onMessage(nowMs);
    within(PeerState.SILENT_MS);
    assertThat(state.silentMs(nowMs)).isPositive();
    nowMs += PeerState.FORGOTTEN_MS;
    assertThat(state.isForgotten(nowMs)).isTrue();
    assertThat(state.silentMs(nowMs)).isZero();
  }
}
