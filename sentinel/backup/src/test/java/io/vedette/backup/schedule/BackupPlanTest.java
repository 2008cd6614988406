package io.vedette.backup.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.backup.schedule.BackupPlan.Entry;
import io.vedette.backup.schedule.BackupPlan.State;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BackupPlanTest {
  private static final long HOUR_MS = 3_600_000;
  private static final long NOW_MS = 1_000 * HOUR_MS;
  private static final BackupSettings HOURLY =
      new BackupSettings("/backups", Duration.ofHours(1), Duration.ofHours(24), true);

  private static Entry good(double hoursAgo) {
    return new Entry(NOW_MS - (long) (hoursAgo * HOUR_MS), State.COMPLETE);
  }

  private static Entry incomplete(double hoursAgo) {
    return new Entry(good(hoursAgo).startMs(), State.INCOMPLETE);
  }

  private static BackupPlan plan(Entry... entries) {
    return BackupPlan.of(List.of(entries), HOURLY, NOW_MS);
  }

  @Test
  void theNewestGoodBackupDecidesTheSchedule() {
    assertThat(plan().dueMs()).isEqualTo(NOW_MS);
    assertThat(plan(incomplete(0.1)).dueMs()).isEqualTo(NOW_MS);
    assertThat(plan(good(0.5), good(2), incomplete(0.1)).dueMs()).isEqualTo(NOW_MS + HOUR_MS / 2);
  }

  @Test
  void theNewestBackupBeforeTheWindowStaysAsTheBase() {
    BackupPlan plan = plan(good(1), good(23), good(25), good(26), good(50));
    assertThat(plan.obsolete()).containsExactly(good(50), good(26));
    assertThat(plan.keepFromMs()).isEqualTo(good(25).startMs());
    assertThat(plan(good(1), good(2)).keepFromMs()).isEqualTo(good(2).startMs());
  }

  @Test
  void aBackupOfAnImportingShardDoesNotReplaceTheBaseOfTheArchive() {
    Entry importing = new Entry(good(25).startMs(), State.IMPORTING);
    List<Entry> entries = List.of(good(1), importing, good(26), good(27));
    assertThat(BackupPlan.of(entries, HOURLY, NOW_MS).obsolete()).containsExactly(good(27));
    assertThat(plan(importing).lastGoodMs()).isEqualTo(importing.startMs());

    BackupSettings withoutArchive =
        new BackupSettings("/backups", HOURLY.interval(), HOURLY.retention(), false);
    assertThat(BackupPlan.of(entries, withoutArchive, NOW_MS).obsolete())
        .containsExactly(good(27), good(26));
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
    BackupPlan plan = plan(good(-100), good(30));
    assertThat(plan.dueMs()).isLessThan(NOW_MS);
    assertThat(plan.obsolete()).isEmpty();
  }

  @Test
  void retriesBackOffToALimit() {
    assertThat(IntStream.of(1, 2, 3, 11, 1_000).mapToLong(BackupPlan::retryDelayMs))
        .containsExactly(1_000L, 2_000L, 4_000L, 900_000L, 900_000L);
  }
}
