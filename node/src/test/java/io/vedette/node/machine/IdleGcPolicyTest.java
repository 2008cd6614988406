package io.vedette.node.machine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IdleGcPolicyTest {
  private static final long MB = 1 << 20;

  private final IdleGcPolicy garbage = new IdleGcPolicy();

  @Test
  void collectsGarbageOnceALoadPeakEnds() {
    for (int looks = 0; looks < 100; looks++) {
      assertThat(garbage.checkDue(0, 50 * MB, 1000 * MB, 0)).isFalse();
    }
    assertThat(looksUntilDue(1000, 10)).isOne();
    garbage.collected(60 * MB, 10 * MB);
    assertThat(looksUntilDue(70, 10)).isEqualTo(NEVER);
  }

  @Test
  void aBusyProcessCollectsOnlyIfMostOfTheHeapIsGarbage() {
    for (int looks = 0; looks < 100; looks++) {
      assertThat(garbage.checkDue(0.3, 0, 1600 * MB, 1200 * MB)).isFalse();
    }
    assertThat(garbage.checkDue(0.02, 0, 1600 * MB, 1200 * MB)).isTrue();
    assertThat(garbage.checkDue(0.3, 0, 1600 * MB, 100 * MB)).isTrue();
  }

  @Test
  void collectsAfterLiveDataIsDeleted() {
    assertThat(looksUntilDue(1000, 900)).isEqualTo(NEVER);
    assertThat(looksUntilDue(1000, 10)).isOne();
  }

  @Test
  void doesNotCollectAgainUntilTheHeapGrows() {
    assertThat(looksUntilDue(500, 10)).isOne();
    garbage.collected(400 * MB, 10 * MB);
    assertThat(looksUntilDue(410, 10)).isEqualTo(NEVER);
    assertThat(looksUntilDue(450, 10)).isLessThan(NEVER);
  }

  @Test
  void collectsAtMostTwiceAMinute() {
    garbage.collected(60 * MB, 10 * MB);
    assertThat(looksUntilDue(1000, 10)).isEqualTo(IdleGcPolicy.MIN_CHECKS_BETWEEN_GCS);
  }

  @Test
  void ignoresTheRateLimitIfMostDataWasDeleted() {
    garbage.collected(1000 * MB, 950 * MB);
    assertThat(looksUntilDue(1000, 0)).isOne();
  }

  private static final int NEVER = 100;

  private int looksUntilDue(int usedMb, int dataMb) {
    int looks = 1;
    while (looks < NEVER && !garbage.checkDue(0, 0, usedMb * MB, dataMb * MB)) {
      looks++;
    }
    return looks;
  }
}
