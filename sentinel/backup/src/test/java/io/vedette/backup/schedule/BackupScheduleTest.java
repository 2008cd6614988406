package io.vedette.backup.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.backup.BackupFile;
import io.vedette.backup.BackupInventory.Entry;
import io.vedette.backup.BackupManifest;
import io.vedette.backup.Sha256;
import io.vedette.backup.archive.ArchivePruner;
import io.vedette.backup.archive.ModelArchiver;
import io.vedette.backup.archive.StoredArchive;
import io.vedette.backup.archive.catalog.ArchivedCut;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupScheduleTest {
  private final SimDestination sim = new SimDestination(1);

  private boolean hasArchive() {
    return sim.store.files.keySet().stream().anyMatch(path -> path.startsWith("archive/streams/"));
  }

  @Test
  void aShortenedRetentionWaitsForTheGracePeriodAcrossATakeover() throws IOException {
    sim.configure(10, 1_000, 60, true);
    sim.runFor(50);
    sim.configure(1_000, 1, 60, true);
    sim.runFor(30);
    sim.takeOver();
    sim.runFor(30);
    assertThat(sim.goodBackups()).hasSize(5);
    assertThat(sim.schedule.retentionNotice())
        .contains("1m applies from 2026-01-01T02:00:00Z", "4 of 5 backups", "archive before");
    sim.runFor(10);
    assertThat(sim.goodBackups()).hasSize(1);
    assertThat(sim.schedule.retentionNotice()).isEmpty();
  }

  @Test
  void aDestinationOfAnEarlierReleaseGetsTheGracePeriodToo() throws IOException {
    sim.configure(10, 1_000, 60, false);
    sim.runFor(50);
    sim.store.files.remove("vedette-retention");
    sim.takeOver();
    sim.configure(1_000, 1, 60, false);
    sim.runFor(60);
    assertThat(sim.goodBackups()).hasSize(5);
  }

  @Test
  void partialBackupsAreReportedAndAGoodOneFollowsTheRestoreAtOnce() throws IOException {
    sim.configure(30, 30, 0, false);
    sim.runFor(10);
    long goodMs = sim.nowMs;
    sim.database.setRestoring(true);
    sim.runFor(120);
    assertThat(sim.goodBackups()).extracting(Entry::startMs).containsExactly(goodMs);
    assertThat(sim.schedule.lastGoodMs()).isEqualTo(goodMs);
    assertThat(sim.schedule.problem()).contains("unfinished restore");
    sim.database.setRestoring(false);
    sim.runFor(10);
    assertThat(sim.schedule.lastGoodMs()).isEqualTo(sim.nowMs);
    assertThat(sim.schedule.problem()).isEmpty();
  }

  @Test
  void aCorruptBackupReplacesNoOlderOneAndIsMarkedForOtherProcesses() throws IOException {
    sim.configure(30, 10, 0, false);
    sim.runFor(40);
    List<Entry> backups = sim.goodBackups();
    sim.store.files.get(backups.getLast().path() + "shard-1.rdb")[0] ^= 1;
    sim.runFor(10);
    assertThat(sim.goodBackups())
        .extracting(Entry::path)
        .containsExactly(backups.getFirst().path());
    assertThat(sim.warnings).anyMatch(warning -> warning.contains("is damaged"));
  }

  @Test
  void aBackupOfADiscardedHistoryDoesNotReplaceTheBaseOfTheArchive() throws Exception {
    sim.configure(60, 20, 0, true);
    sim.runFor(70);
    sim.database.restart(3);
    sim.runFor(40);
    StoredArchive archive = new StoredArchive(sim.store, Set.of());
    ArchivedCut latest = archive.catalog().cutAt(sim.nowMs);
    assertThat(
            List.of(
                ModelArchiver.replay(archive, latest, 0), ModelArchiver.replay(archive, latest, 1)))
        .isEqualTo(sim.database.cuts.get(sim.nowMs));
  }

  private void fillWithTheArchive() {
    sim.configure(100, 1_000, 1_000, true);
    sim.runFor(90);
    sim.capacityBytes = sim.usedBytes();
    sim.runFor(60);
    assertThat(sim.runPass()).isFalse();
    assertThat(hasArchive()).isTrue();
  }

  @Test
  void aFullDestinationRecoversWhenTheArchiveIsTurnedOffButNotWhileAShardIsDown() {
    fillWithTheArchive();
    sim.configure(100, 1_000, 1_000, false);
    sim.isDown = true;
    sim.runFor(20);
    assertThat(hasArchive()).isTrue();
    sim.isDown = false;
    sim.runFor(20);
    assertThat(sim.schedule.lastGoodMs()).isEqualTo(sim.nowMs);
  }

  @Test
  void aFullDestinationRecoversWhenTheRetentionAndItsGracePeriodAreLowered() {
    fillWithTheArchive();
    long fullMs = sim.nowMs;
    sim.configure(100, 10, 0, true);
    sim.runFor(20);
    assertThat(sim.schedule.lastGoodMs()).isGreaterThan(fullMs);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aFullDestinationWithFewBackupsLosesNothingDuringTheGracePeriod(int backups) {
    sim.configure(100, 1_000, 300, true);
    sim.runFor(100 * backups - 10);
    sim.capacityBytes = 0;
    Set<String> files = Set.copyOf(sim.store.files.keySet());
    sim.configure(100, 1, 300, true);
    sim.runFor(300);
    assertThat(sim.store.files.keySet()).containsAll(files);
    assertThat(sim.schedule.retentionNotice()).contains("lower backup-retention-grace");
    sim.runFor(30);
    assertThat(hasArchive()).isFalse();
  }

  @Test
  void aFullDestinationOfAnEarlierReleaseKeepsItsArchiveDuringTheGracePeriod() {
    fillWithTheArchive();
    sim.store.files.remove("vedette-retention");
    sim.capacityBytes = 0;
    sim.takeOver();
    sim.configure(100, 1, 300, true);
    sim.runFor(200);
    assertThat(hasArchive()).isTrue();
  }

  @Test
  void aFullDestinationLosesOnlyAsManyBackupsAsItMust() throws IOException {
    sim.configure(10, 1_000, 1_000, false);
    sim.runFor(80);
    sim.capacityBytes = sim.usedBytes();
    sim.configure(10, 1, 1_000, false);
    sim.runFor(30);
    assertThat(sim.schedule.lastGoodMs()).isEqualTo(sim.nowMs);
    assertThat(sim.goodBackups()).hasSize(7);
  }

  @Test
  void deletionsThatFreeNoRoomStopDuringTheGracePeriod() throws IOException {
    sim.configure(10, 1_000, 1_000, false);
    sim.runFor(80);
    int backups = sim.goodBackups().size();
    sim.capacityBytes = 0;
    sim.configure(10, 1, 1_000, false);
    sim.runFor(200);
    assertThat(sim.goodBackups()).hasSize(backups - BackupSchedule.MAX_EARLY_DELETIONS);
  }

  @Test
  void aFullDestinationRecoversAfterASentinelHasJoined() {
    sim.configure(10, 1_000, 1_000, false);
    sim.runFor(80);
    sim.capacityBytes = sim.usedBytes();
    sim.sentinelIds = Set.of("a", "b");
    sim.configure(10, 1, 1_000, false);
    sim.runFor(50);
    assertThat(sim.schedule.lastGoodMs()).isEqualTo(sim.nowMs);
  }

  @Test
  void aCorruptBackupDoesNotReplaceTheIntactSnapshotsOfADamagedOne() throws IOException {
    sim.configure(30, 10, 0, false);
    sim.runFor(40);
    List<Entry> backups = sim.goodBackups();
    sim.store.files.remove(backups.getFirst().path() + "shard-0.rdb");
    sim.store.files.get(backups.getLast().path() + "shard-1.rdb")[0] ^= 1;
    sim.runFor(10);
    assertThat(sim.store.files).containsKey(backups.getFirst().path() + "shard-1.rdb");
  }

  @Test
  void theGapsOfSuccessiveArchiversAddUp() {
    GapCounter gaps = new GapCounter();
    assertThat(
            Stream.of("a 1", "a 1", " 0", "a 1", "b 1", "b 2", "b 0", "b 1")
                .map(report -> report.split(" "))
                .map(report ->
                    BackupStatus.parse(
                        "backup_sentinel:" + report[0] + "\nbackup_archive_gaps:" + report[1]))
                .map(status -> gaps.update(status).archiveGaps()))
        .containsExactly(1L, 1L, 1L, 1L, 2L, 3L, 3L, 4L);
  }

  @Test
  void aFullDestinationKeepsTheArchiveOfItsNewerBackupsUntilTheGracePeriodEnds() throws Exception {
    sim.configure(20, 1_000, 300, true);
    sim.runFor(120);
    long lastCutMs = sim.nowMs;
    sim.capacityBytes = 0;
    sim.configure(20, 1, 300, true);
    sim.runFor(200);
    assertThat(hasArchive()).isTrue();
    assertThat(new StoredArchive(sim.store, Set.of()).catalog().cutAt(lastCutMs).timeMs())
        .isEqualTo(lastCutMs);
    sim.runFor(200);
    assertThat(hasArchive()).isFalse();
  }

  @Test
  void theArchiveIsNotDeletedIfTheOnlyBackupIsCorrupt() throws IOException {
    fillWithTheArchive();
    sim.store.files.get(sim.goodBackups().getLast().path() + "shard-1.rdb")[0] ^= 1;
    sim.configure(100, 1_000, 1_000, false);
    sim.runFor(20);
    assertThat(hasArchive()).isTrue();
  }

  @Test
  void pruningNeedsNoFreeSpace() throws IOException {
    sim.configure(20, 1_000, 0, true);
    sim.runFor(120);
    long usedBytes = sim.usedBytes();
    sim.capacityBytes = usedBytes - 1;
    ArchivePruner.prune(sim.faulty, sim.goodBackups().getLast().startMs());
    assertThat(sim.usedBytes()).isLessThan(usedBytes);
  }

  @Test
  void aClockJumpDoesNotEndTheGracePeriod() throws IOException {
    sim.configure(10, 1_000, 60, false);
    sim.runFor(50);
    sim.configure(1_000, 1, 60, false);
    sim.runFor(10);
    jumpClock(120);
    sim.runFor(10);
    sim.takeOver();
    sim.runFor(40);
    assertThat(sim.goodBackups()).hasSize(5);
    sim.runFor(10);
    assertThat(sim.goodBackups()).hasSize(1);
  }

  private void jumpClock(long minutes) {
    sim.clockJumpMs += minutes * SimDestination.MINUTE_MS;
    sim.nowMs += minutes * SimDestination.MINUTE_MS;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aClockJumpExpiresNothingUntilTheGracePeriodEnds(boolean isNewSentinel) throws Exception {
    sim.configure(20, 1_000, 60, true);
    sim.runFor(100);
    long cutMs = sim.nowMs - 50 * SimDestination.MINUTE_MS;
    List<String> backups = sim.goodBackups().stream().map(Entry::path).toList();
    jumpClock(10_000);
    if (isNewSentinel) {
      sim.takeOver();
    }
    sim.runFor(30);
    sim.takeOver();
    sim.runFor(30);
    assertThat(sim.goodBackups()).extracting(Entry::path).containsAll(backups);
    assertThat(new StoredArchive(sim.store, Set.of()).catalog().cutAt(cutMs).timeMs())
        .isEqualTo(cutMs);
    assertThat(sim.schedule.retentionNotice()).contains("clock", "4 of 8 backups");
    sim.runFor(10);
    assertThat(sim.goodBackups().getFirst().path()).isEqualTo(backups.getLast());
    assertThat(sim.schedule.retentionNotice()).isEmpty();
  }

  @Test
  void aCorrectedClockCancelsTheGracePeriodAndTheNextJumpStartsAnother() throws IOException {
    sim.configure(20, 1_000, 60, false);
    sim.runFor(100);
    String oldest = sim.goodBackups().getFirst().path();
    for (int i = 0; i < 2; i++) {
      jumpClock(10_000);
      sim.takeOver();
      sim.runFor(50);
      jumpClock(-10_000);
      sim.runFor(10);
      assertThat(sim.goodBackups().getFirst().path()).isEqualTo(oldest);
      assertThat(sim.schedule.retentionNotice()).isEmpty();
    }
  }

  @Test
  void aClockJumpAtTheEndOfAGracePeriodStartsANewGracePeriod() throws IOException {
    sim.configure(20, 2_000, 60, false);
    sim.runFor(100);
    String oldest = sim.goodBackups().getFirst().path();
    sim.configure(20, 1_000, 60, false);
    sim.runFor(50);
    jumpClock(10_000);
    sim.runFor(60);
    assertThat(sim.goodBackups().getFirst().path()).isEqualTo(oldest);
  }

  /** A downtime counts as a clock jump, and no uptime is as long as the grace period. */
  @Test
  void backupsExpireInAClusterThatIsStoppedEveryNight() throws IOException {
    int dayMinutes = 24 * 60;
    sim.configure(dayMinutes, 3 * dayMinutes, dayMinutes, false);
    for (int day = 0; day < 30; day++) {
      sim.runFor(8 * 60);
      jumpClock(16 * 60);
      sim.takeOver();
    }
    assertThat(sim.goodBackups().size()).isBetween(4, 8);
  }

  @Test
  void aLargeClockJumpIsNotShortenedByThePendingDowntimeBeforeIt() throws IOException {
    sim.configure(20, 1_000, 60, false);
    sim.runFor(100);
    String oldest = sim.goodBackups().getFirst().path();
    jumpClock(30);
    sim.runFor(50);
    jumpClock(10_000);
    sim.runFor(60);
    assertThat(sim.goodBackups().getFirst().path()).isEqualTo(oldest);
  }

  @Test
  void aClockJumpDeletesNoFilesFromAFullDestination() {
    sim.configure(20, 1_000, 300, true);
    sim.runFor(100);
    sim.capacityBytes = 0;
    Set<String> files = Set.copyOf(sim.store.files.keySet());
    jumpClock(10_000);
    sim.runFor(100);
    sim.takeOver();
    sim.runFor(100);
    assertThat(sim.store.files.keySet()).containsAll(files);
  }

  @Test
  void aTakeoverWithTheRightClockStartsNoGracePeriod() {
    sim.configure(1_000, 2_000, 60, false);
    sim.runFor(500);
    sim.takeOver();
    sim.runFor(10);
    assertThat(sim.warnings).isEmpty();
  }

  @Test
  void aRetentionFileWithoutAClockKeepsItsGracePeriod() throws IOException {
    sim.configure(10, 1_000, 60, false);
    sim.runFor(50);
    sim.store.write(
        "vedette-retention",
        "applied-ms 60000000\nwanted-ms 60000\nwaited-ms 2400000\n"
            .getBytes(StandardCharsets.US_ASCII));
    sim.takeOver();
    sim.configure(1_000, 1, 60, false);
    sim.runFor(10);
    assertThat(sim.goodBackups()).hasSize(5);
    sim.runFor(10);
    assertThat(sim.goodBackups()).hasSize(1);
  }

  @Test
  void aBrieflyMissingFileIsNotMarkedAsDamaged() throws IOException {
    sim.configure(30, 10, 0, false);
    sim.runFor(40);
    sim.missingPath = sim.goodBackups().getLast().path() + "shard-1.rdb";
    sim.runFor(10);
    assertThat(sim.goodBackups()).hasSize(2);
  }

  @Test
  void aPartialBackupOfAnEarlierReleaseReplacesNoGoodOne() throws IOException {
    sim.configure(30, 10, 0, false);
    sim.runFor(40);
    List<Entry> backups = sim.goodBackups();
    Entry newest = backups.getLast();
    // The key spans two reads.
    byte[] rdb =
        ("x".repeat(65_530) + "\0\17vedette:restore\3a b").getBytes(StandardCharsets.US_ASCII);
    BackupFile file =
        new BackupFile("shard-0.rdb", "shard-0", "-", rdb.length, Sha256.of(rdb), "id", 0, false);
    sim.store.write(newest.path() + file.name(), rdb);
    sim.store.write(
        newest.path() + BackupManifest.NAME,
        new BackupManifest(
                newest.backup().orElseThrow().manifest().cutTime(), List.of(file), Map.of())
            .toBytes());
    sim.runFor(10);
    assertThat(sim.goodBackups())
        .extracting(Entry::path)
        .containsExactly(backups.getFirst().path());
    sim.runFor(30);
    assertThat(sim.store.files.keySet()).noneMatch(path -> path.startsWith(newest.path()));
  }
}
