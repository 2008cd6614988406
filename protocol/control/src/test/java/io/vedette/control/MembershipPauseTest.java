package io.vedette.control;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MembershipPauseTest {
  @Test
  void furtherLostConnectionsDoNotExtendAPause() {
    MembershipPause pause = new MembershipPause();
    assertThat(pause.remainingMs(0)).isZero();
    pause.onConnectionLost(0);
    pause.onConnectionLost(100);
    assertThat(pause.remainingMs(100)).isEqualTo(MembershipPause.PAUSE_MS - 100);
    pause.onConnectionLost(MembershipPause.MIN_INTERVAL_MS - 1);
    assertThat(pause.remainingMs(MembershipPause.MIN_INTERVAL_MS - 1)).isZero();
    pause.onConnectionLost(MembershipPause.MIN_INTERVAL_MS);
    assertThat(pause.remainingMs(MembershipPause.MIN_INTERVAL_MS))
        .isEqualTo(MembershipPause.PAUSE_MS);
  }
}
