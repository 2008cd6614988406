package io.vedette.backup.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.backup.BackupInventory.Entry;
import io.vedette.backup.BackupInventory.State;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RetentionPlanTest {
  private static final long HOUR_MS = 3_600_000;
  private static final long NOW_MS = 1_000 * HOUR_MS;
  private static final long WINDOW_MS = NOW_MS - 24 * HOUR_MS;

  private static Entry entry(double hoursAgo, State state) {
    return new Entry(
        "", NOW_MS - (long) (hoursAgo * HOUR_MS), state, "", Optional.empty(), List.of());
  }

  private static Entry good(double hoursAgo) {
    return entry(hoursAgo, State.GOOD);
  }

  private static Entry incomplete(double hoursAgo) {
    return entry(hoursAgo, State.INCOMPLETE);
  }

  private static RetentionPlan plan(Entry... entries) {
    return RetentionPlan.of(List.of(entries), _ -> true, WINDOW_MS, NOW_MS);
  }

  @Test
  void theNewestGoodBackupDecidesTheSchedule() {
    assertThat(plan().lastGoodMs()).isZero();
    assertThat(plan(incomplete(0.1)).lastGoodMs()).isZero();
    assertThat(plan(good(0.5), good(2), incomplete(0.1)).lastGoodMs())
        .isEqualTo(NOW_MS - HOUR_MS / 2);
  }

  @Test
  void theNewestBackupBeforeTheWindowStaysAsTheBase() {
    RetentionPlan plan = plan(good(1), good(23), good(25), good(26), good(50));
    assertThat(plan.obsolete()).containsExactly(good(50), good(26));
    assertThat(plan.keepFromMs()).isEqualTo(good(25).startMs());
    assertThat(plan(good(1), good(2)).base()).isEmpty();
  }

  @Test
  void aBackupOnWhichTheArchiveCannotBeReplayedDoesNotReplaceItsBase() {
    List<Entry> entries = List.of(good(25), good(26), good(27));
    RetentionPlan plan =
        RetentionPlan.of(entries, entry -> !entry.equals(good(25)), WINDOW_MS, NOW_MS);
    assertThat(plan.obsolete()).containsExactly(good(27));
    assertThat(plan.lastGoodMs()).isEqualTo(good(25).startMs());
  }

  @Test
  void partialBackupsExpireButReplaceNoGoodOne() {
    Entry older = entry(40, State.PARTIAL);
    RetentionPlan plan = plan(good(50), older, entry(30, State.PARTIAL));
    assertThat(plan.obsolete()).containsExactly(older);
    assertThat(plan.lastGoodMs()).isEqualTo(good(50).startMs());
  }

  @Test
  void theLastGoodBackupOutlivesTheRetention() {
    assertThat(plan(good(500), good(600), incomplete(30)).obsolete())
        .containsExactly(good(600), incomplete(30));
  }

  @Test
  void anIncompleteBackupStaysWhileAnotherSentinelMayBeWritingIt() {
    assertThat(plan(good(1), incomplete(0.1)).obsolete()).isEmpty();
    assertThat(plan(good(9), incomplete(8)).obsolete()).isEmpty();
    assertThat(plan(good(0.05), incomplete(0.1)).obsolete()).containsExactly(incomplete(0.1));
  }

  @Test
  void aBackupFromTheFutureIsIgnored() {
    RetentionPlan plan = plan(good(-100), good(30));
    assertThat(plan.lastGoodMs()).isEqualTo(good(30).startMs());
    assertThat(plan.obsolete()).isEmpty();
  }

  @Test
  void retriesBackOffToALimit() {
    assertThat(IntStream.of(1, 2, 3, 11, 1_000).mapToLong(RetentionPlan::retryDelayMs))
        .containsExactly(1_000L, 2_000L, 4_000L, 900_000L, 900_000L);
  }
}
