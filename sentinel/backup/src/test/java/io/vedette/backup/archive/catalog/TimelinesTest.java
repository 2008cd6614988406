package io.vedette.backup.archive.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TimelinesTest {
  /** The old primary fails over after a standby was promoted at offset 100. */
  private final Timelines timelines =
      new Timelines(
          List.of(
              new HistoryBranch(1_000, "first", "promoted", 100, 1),
              new HistoryBranch(2_000, "first", "replaced", 150, 0)));

  @Test
  void aLaterFailoverOfAReplacedPrimaryDoesNotDiscardThePromotedHistory() {
    assertThat(timelines.isDiscarded(new StreamPosition("promoted", 500))).isFalse();
    assertThat(timelines.isDiscarded(new StreamPosition("first", 100))).isFalse();
    assertThat(timelines.isDiscarded(new StreamPosition("first", 101))).isTrue();
    assertThat(timelines.isDiscarded(new StreamPosition("replaced", 200))).isTrue();
  }

  @Test
  void aRejoiningCopySharesItsStreamUpToThePromotion() {
    List<StreamPosition> path =
        List.of(new StreamPosition("first", 150), new StreamPosition("never-archived", 300));
    assertThat(timelines.sharedBytes("promoted", path)).isEqualTo(100);
    assertThat(timelines.sharedBytes("other", path)).isEqualTo(Timelines.UNRELATED);
  }
}
