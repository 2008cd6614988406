package io.vedette.node.subsystem.control;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaLagDetectorTest {
  @ParameterizedTest
  @CsvSource({"0, 100, 500", "0, 10000000, 1500", "0, 500000000, 3000", "-1, 500000000, 500"})
  void aConnectedReplicaGetsMoreTimeForALargeWrite(long acked, long written, long limitMs) {
    ReplicaLagDetector detector = new ReplicaLagDetector();
    detector.tick(0, written, 0);
    detector.tick(acked, written, limitMs - 1);
    assertThat(detector.isLagging()).isFalse();
    detector.tick(acked, written, 1);
    assertThat(detector.isLagging()).isTrue();
    assertThat(detector.isCaughtUp()).isFalse();
  }
}
