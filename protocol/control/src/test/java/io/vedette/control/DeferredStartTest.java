package io.vedette.control;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DeferredStartTest {
  private final DeferredStart moment = new DeferredStart(500_000, 1_000);

  @Test
  void onlyTheTimeSinceTheLastLookCounts() {
    assertThat(moment.hasCome(501_000, 11_000)).isFalse();
    assertThat(moment.hasCome(501_700, 12_000)).isFalse();
    assertThat(moment.hasCome(502_500, 13_000)).isTrue();
  }

  @Test
  void aMachineThatIsAlwaysBusyIsNotWaitedForForEver() {
    assertThat(moment.hasCome(500_000, DeferredStart.LATEST_MS)).isFalse();
    assertThat(moment.hasCome(500_000, 1_000 + DeferredStart.LATEST_MS)).isTrue();
  }
}
