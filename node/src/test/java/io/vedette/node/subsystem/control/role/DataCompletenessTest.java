package io.vedette.node.subsystem.control.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DataCompletenessTest {
  private final DataCompleteness data = new DataCompleteness(9);

  @Test
  void aCatchUpThatReleasesTheDataKeepsThePredecessor() {
    data.onRecovered(List.of(8L));
    data.onCatchUpStarted();
    data.onReleased();
    assertThat(data.holder()).isEmpty();
    data.onCaughtUp();
    assertThat(data.holder()).hasValue(8);
  }

  @Test
  void aReloadRestoresThePredecessorUnlessTheDataWasDiscarded() {
    data.onRecovered(List.of(8L));
    data.onReleased();
    data.onReloaded();
    assertThat(data.holder()).hasValue(8);
    data.onDiscarded();
    data.onReloaded();
    assertThat(data.holder()).isEmpty();
  }

  @Test
  void aCrashLoopDoesNotEvictTheRecordedIncarnation() {
    List<Long> holders = List.of(1L);
    for (long incarnation = 2; incarnation < 10; incarnation++) {
      DataCompleteness restarted = new DataCompleteness(incarnation);
      restarted.onRecovered(holders);
      restarted.onRecorded(1);
      assertThat(restarted.holder()).hasValue(1);
      holders = restarted.holders(0).stream().limit(CrashRecord.MAX_HOLDERS).toList();
    }
  }
}
