package io.vedette.runtime.process;

import static io.vedette.runtime.process.StallDetector.Verdict.AT_WORK;
import static io.vedette.runtime.process.StallDetector.Verdict.STILL;
import static io.vedette.runtime.process.StallDetector.Verdict.WELL;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.runtime.process.StallDetector.Verdict;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.Test;

class StallDetectorTest {
  private long nowMs = 7;
  private final StallDetector watch = new StallDetector(nowMs);

  private Verdict look(int seconds, boolean hasTurned, boolean isActive) {
    Verdict state = WELL;
    for (int i = 0; i < seconds; i++) {
      nowMs += 1_000;
      state = watch.check(nowMs, hasTurned, isActive);
    }
    return state;
  }

  @Test
  void aThreadBlockedForAMinuteIsHung() {
    assertThat(look(4, false, false)).isEqualTo(WELL);
    assertThat(look(1, false, false)).isEqualTo(STILL);
    assertThat(look(54, false, false)).isEqualTo(STILL);
    assertThat(watch.isHung()).isFalse();
    look(1, false, false);
    assertThat(watch.isHung()).isTrue();
    assertThat(watch.lateMs()).isEqualTo(60_000);
  }

  @Test
  void aLongCommandIsNoFault() {
    assertThat(look(300, false, true)).isEqualTo(AT_WORK);
    assertThat(watch.isHung()).isFalse();
    assertThat(look(1, true, true)).isEqualTo(WELL);
    assertThat(watch.lateMs()).isZero();
  }

  @Test
  void anInfiniteLoopCountsAsHung() {
    look(599, false, true);
    assertThat(watch.isHung()).isFalse();
    look(1, false, true);
    assertThat(watch.isHung()).isTrue();
  }

  @Test
  void suspensionsAndBusyMachinesDoNotCountAsAHang() {
    RandomGenerator random = RandomGeneratorFactory.of("L64X128MixRandom").create(25);
    for (int day = 0; day < 1_000; day++) {
      // Simulates a long suspension, after which either thread may resume first.
      nowMs += random.nextLong(1L << 32);
      assertThat(watch.check(nowMs, random.nextBoolean(), false)).isEqualTo(WELL);
      assertThat(watch.isHung()).isFalse();
      look(1, true, random.nextBoolean());
    }
  }
}
