package io.vedette.node.subsystem.control;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReplicaLagDetectorTest {
  private final ReplicaLagDetector detector = new ReplicaLagDetector();

  @Test
  void aReplicaWithoutProgressLags() {
    detector.tick(0, 100, 0);
    detector.tick(0, 100, ReplicaLagDetector.MAX_LAG_MS - 1);
    assertThat(detector.isLagging()).isFalse();
    detector.tick(0, 100, 1);
    assertThat(detector.isLagging()).isTrue();
    assertThat(detector.isCaughtUp()).isFalse();
  }

  @Test
  void aSlowReplicaNeitherLagsNorIsCaughtUp() {
    detector.tick(0, 1_000_000, 0);
    for (long acked = 1; acked <= 100; acked++) {
      detector.tick(acked, 1_000_000, 100);
      assertThat(detector.isLagging()).isFalse();
    }
    assertThat(detector.isCaughtUp()).isFalse();
    detector.tick(1_000_000, 1_000_000, ReplicaLagDetector.PROBATION_MS);
    assertThat(detector.isCaughtUp()).isTrue();
  }
}
