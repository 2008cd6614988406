package io.vedette.backup.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.vedette.backup.BackupManifest;
import io.vedette.backup.SiteRecord;
import io.vedette.backup.archive.MapStorage;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.backup.storage.DirectoryStorage;
import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupJobTest {
  private static final long HOUR_MS = 3_600_000;

  private final AtomicInteger attempts = new AtomicInteger();
  private final long nowMs = System.currentTimeMillis();

  @TempDir private Path directory;

  /** A database whose backups run out of memory. */
  private final class Database implements BackupJob.Database {
    @Override
    public ClientAccess access() {
      return ClientAccess.OPEN;
    }

    @Override
    public Map<String, Address> masters() {
      attempts.incrementAndGet();
      throw new OutOfMemoryError("test");
    }

    @Override
    public Map<String, String> settings() {
      return Map.of();
    }

    @Override
    public Set<String> sentinelIds() {
      return Set.of("a", "b");
    }

    @Override
    public boolean isReplacedBy(SiteRecord primary) {
      return primary.term() > 0;
    }
  }

  private BackupDestination destination() {
    return new BackupDestination(new DirectoryStorage(directory));
  }

  private Path addBackup(long hoursAgo) throws IOException {
    BackupStorage backup = destination().backup(nowMs - hoursAgo * HOUR_MS);
    backup.write("shard-0.rdb", new byte[1]);
    backup.write(
        BackupManifest.NAME, new BackupManifest(Optional.empty(), List.of(), Map.of()).toBytes());
    return Path.of(backup.toString());
  }

  private BackupStatus runUntil(Predicate<BackupStatus> condition) {
    BackupSettings settings =
        new BackupSettings(
            directory.toString(),
            Duration.ofHours(2),
            Duration.ofHours(5),
            Duration.ZERO,
            false,
            Duration.ofSeconds(2));
    BackupJob job =
        BackupJob.start(
            new Database(), new DirectoryStorage(directory), settings, _ -> {}, _ -> {});
    try {
      return await()
          .atMost(Duration.ofMinutes(1))
          .pollInterval(Duration.ofMillis(10))
          .until(() -> job.status("sentinel-1"), condition);
    } finally {
      job.stop();
      await()
          .atMost(Duration.ofMinutes(1))
          .pollInterval(Duration.ofMillis(10))
          .until(() -> !job.isRunning());
    }
  }

  @Test
  void aRestartKeepsTheScheduleAndDeletesOnlyOldBackups() throws Exception {
    destination().claim(Set.of("b", "c"));
    Path oldest = addBackup(30);
    Path note = Files.writeString(oldest.resolve("note.txt"), "");
    Path manual = Files.createDirectories(directory.resolve("backups/manual"));
    Path foreign = Files.writeString(manual.resolve(".shard-0.rdb.1.part"), "");
    Path leftover = Files.writeString(addBackup(25).resolve(".shard-1.rdb.1.part"), "");
    Files.setLastModifiedTime(foreign, FileTime.fromMillis(0));
    Files.setLastModifiedTime(leftover, FileTime.fromMillis(0));
    Path damaged = Files.writeString(addBackup(22).resolve(BackupManifest.NAME), "damaged");
    Path expired = addBackup(20);
    Path base = addBackup(10);
    addBackup(1);

    BackupStatus status = runUntil(seen -> seen.ageSeconds() > 0 && !Files.exists(expired));

    assertThat(status.ageSeconds()).isBetween(3_600L, 3_700L);
    assertThat(attempts).hasValue(0);
    assertThat(List.of(note, foreign, damaged, base.resolve("shard-0.rdb")))
        .allMatch(Files::exists);
    assertThat(oldest.resolve("shard-0.rdb")).doesNotExist();
    assertThat(leftover.getParent()).doesNotExist();
  }

  @Test
  void theBackupsOfAnotherDatabaseAreLeftAlone() throws Exception {
    destination().claim(Set.of("x"));
    Path expired = addBackup(20);
    addBackup(10);
    assertThat(runUntil(seen -> !seen.error().isEmpty()).error()).contains("another database");
    assertThat(expired).exists();
    assertThat(attempts).hasValue(0);
  }

  @Test
  void aReplacedPrimaryAddsNoBackup() throws Exception {
    destination().claim(Set.of("a"));
    new SiteRecord(SiteRecord.Kind.PRIMARY, 1, 7, nowMs).write(new DirectoryStorage(directory));
    assertThat(runUntil(seen -> !seen.error().isEmpty()).error()).contains("was promoted");
    assertThat(attempts).hasValue(0);
  }

  @Test
  void anArchiveThatWaitsForItsDestinationDoesNotBackOff() {
    AtomicInteger probes = new AtomicInteger();
    BackupStorage down =
        new MapStorage()
            .observedBy((_, _, _) -> {
              probes.incrementAndGet();
              throw new IOException("down");
            });
    Duration hour = Duration.ofHours(1);
    BackupSettings settings =
        new BackupSettings("/archive", hour, hour, hour, true, Duration.ofSeconds(2));
    List<String> warnings = new CopyOnWriteArrayList<>();
    BackupJob job = BackupJob.start(new Database(), down, settings, _ -> {}, warnings::add);
    try {
      await().atMost(Duration.ofMinutes(1)).until(() -> probes.get() >= 3);
      assertThat(warnings).containsExactly("Scheduled backups failed; retrying in 1 s: down");
    } finally {
      job.stop();
    }
  }

  @Test
  void aDirectoryThatOtherSoftwareUsesIsRefused() throws IOException {
    Files.createDirectories(directory.resolve("archive/mail"));
    assertThatThrownBy(() -> destination().claim(Set.of("a")))
        .hasMessageContaining("choose another backup-destination");
    assertThat(directory.resolve(BackupDestination.OWNER)).doesNotExist();
  }

  @Test
  void anOutOfMemoryErrorIsReportedAndRetried() {
    assertThat(runUntil(_ -> attempts.get() >= 2).error()).contains("OutOfMemoryError");
  }

  @Test
  void aBackupThatLacksAFileStaysForTheRetentionPeriod() throws Exception {
    destination().claim(Set.of("a"));
    byte[] manifest =
        new BackupManifest(Optional.empty(), List.of(), Map.of("users.acl", "0".repeat(64)))
            .toBytes();
    Path expired = Files.write(addBackup(7).resolve(BackupManifest.NAME), manifest).getParent();
    addBackup(6);
    Path recent = Files.write(addBackup(4).resolve(BackupManifest.NAME), manifest).getParent();
    // Deletion proceeds from the oldest backup, so this one is the last to go.
    Path incomplete = addBackup(3);
    Files.delete(incomplete.resolve(BackupManifest.NAME));
    addBackup(1);

    runUntil(_ -> !Files.exists(incomplete));

    assertThat(recent.resolve("shard-0.rdb")).exists();
    assertThat(expired).doesNotExist();
  }
}
