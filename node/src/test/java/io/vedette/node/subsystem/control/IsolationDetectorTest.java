package io.vedette.node.subsystem.control;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IsolationDetectorTest {
  private static final int TICK_MS = 100;

  private final IsolationDetector detector = new IsolationDetector();
  private long nowMs;

  @Test
  void aMasterWhoseWritesWaitForSilentReplicasIsIsolated() {
    runWithoutReplicas(900);
    assertThat(detector.isIsolated()).isFalse();
    detector.onWrites(1, 50, true);
    runWithoutReplicas(100);
    assertThat(detector.isIsolated()).isTrue();
    assertThat(detector.soloOffset()).isZero();
  }

  @Test
  void aMasterIsNotIsolatedUntilAMajorityHasItsUnreplicatedWrites() {
    runWithoutReplicas(1_000);
    detector.onWrites(1, 50, false);
    runWithoutReplicas(10_000);
    assertThat(detector.isIsolated()).isFalse();
    assertThat(detector.soloOffset()).isEqualTo(50);

    detector.onReplicas(true, 49, nowMs);
    assertThat(detector.soloOffset()).isEqualTo(50);
    detector.onReplicas(true, 50, nowMs);
    assertThat(detector.soloOffset()).isZero();
    runWithoutReplicas(1_000);
    assertThat(detector.isIsolated()).isTrue();
  }

  @Test
  void aProcessPauseDoesNotCountAsIsolation() {
    nowMs += 60_000;
    runWithoutReplicas(TICK_MS);
    assertThat(detector.isIsolated()).isFalse();
  }

  private void runWithoutReplicas(int durationMs) {
    for (int passedMs = 0; passedMs < durationMs; passedMs += TICK_MS) {
      nowMs += TICK_MS;
      detector.onReplicas(false, -1, nowMs);
    }
  }
}
