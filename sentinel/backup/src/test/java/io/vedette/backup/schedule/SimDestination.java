package io.vedette.backup.schedule;

import io.vedette.backup.BackupException;
import io.vedette.backup.BackupInventory;
import io.vedette.backup.archive.MapStorage;
import io.vedette.backup.archive.ModelArchiver;
import io.vedette.backup.cut.Cut;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.backup.storage.StorageFullException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs the real schedule and retention on a model database, with a virtual clock and a faulty
 * store.
 */
final class SimDestination implements BackupSchedule.Actions {
  static final long MINUTE_MS = 60_000;

  /** The files without the faults. */
  final MapStorage store = new MapStorage();

  final ModelArchiver database;
  final List<String> warnings = new ArrayList<>();

  /** The files that the schedule has read. */
  final Set<String> read = ConcurrentHashMap.newKeySet();

  volatile long nowMs = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
  volatile long capacityBytes = Long.MAX_VALUE;
  volatile int failurePercent;
  volatile String deniedOperation = "";
  boolean isDown;

  /** The part of {@link #nowMs} that the monotonic clock has not counted. */
  long clockJumpMs;

  /** A file that is listed but cannot be opened. */
  volatile String missingPath = "";

  Set<String> sentinelIds = Set.of("a");
  BackupSettings settings;
  BackupSchedule schedule;

  private final long seed;
  final BackupStorage faulty = store.observedBy(this::injectFault);
  private boolean isArchiverRunning;
  private boolean wasArchiveFull;

  SimDestination(long seed) {
    this.seed = seed;
    database = new ModelArchiver(faulty, () -> nowMs, new SplittableRandom(seed));
    takeOver();
  }

  /** The fault depends on the request and not on its order, because requests run in parallel. */
  private void injectFault(String operation, String path, int bytes) throws IOException {
    String stablePath = path.startsWith("archive/cuts/") ? path.replaceFirst("-.*", "") : path;
    if (operation.equals(deniedOperation)
        || new SplittableRandom(Objects.hash(seed, nowMs, operation, stablePath)).nextInt(100)
            < failurePercent) {
      throw new IOException("injected failure of " + operation + " " + path);
    }
    if (operation.equals("put")
        && capacityBytes != Long.MAX_VALUE
        && usedBytes() + bytes > capacityBytes) {
      throw new StorageFullException("no space for " + path, null);
    }
    if (operation.equals("get")) {
      if (path.equals(missingPath)) {
        throw new NoSuchFileException(path);
      }
      read.add(path);
    }
  }

  /** Whether the schedule may find the destination full, or learn that it has just been. */
  boolean mayBeFull() {
    return capacityBytes != Long.MAX_VALUE || wasArchiveFull;
  }

  long usedBytes() {
    return store.files.values().stream().mapToLong(bytes -> bytes.length).sum();
  }

  void configure(
      long intervalMinutes, long retentionMinutes, long graceMinutes, boolean isArchiving) {
    settings =
        new BackupSettings(
            "/backups",
            Duration.ofMinutes(intervalMinutes),
            Duration.ofMinutes(retentionMinutes),
            Duration.ofMinutes(graceMinutes),
            isArchiving,
            Duration.ofSeconds(2));
    isArchiverRunning &= isArchiving;
  }

  /** Replaces the sentinel, which loses everything that is not in the destination. */
  void takeOver() {
    schedule =
        new BackupSchedule(
            this, faulty, () -> nowMs, () -> nowMs - clockJumpMs, _ -> {}, warnings::add);
  }

  /** Lets time pass, writes to the database, and archives the writes. */
  void advance(long durationMs) {
    nowMs += durationMs;
    database.write();
    try {
      if (isArchiverRunning && !isDown) {
        database.archive();
      }
    } catch (IOException e) {
      wasArchiveFull |= StorageFullException.isCauseOf(e);
    }
  }

  /** Returns whether the pass has succeeded. */
  boolean runPass() {
    try {
      schedule.runPass(settings);
      return true;
    } catch (IOException | BackupException _) {
      return false;
    }
  }

  /** Runs a pass every ten minutes. */
  void runFor(int minutes) {
    for (int i = 0; i < minutes; i += 10) {
      advance(10 * MINUTE_MS);
      runPass();
    }
  }

  List<BackupInventory.Entry> goodBackups() throws IOException {
    return new BackupInventory(store)
        .list().stream().filter(BackupInventory.Entry::isGood).toList();
  }

  @Override
  public Set<String> sentinelIds() {
    return sentinelIds;
  }

  @Override
  public void backUp(BackupStorage backup) throws IOException {
    takeCut();
    database.backUp(backup);
  }

  @Override
  public Cut takeCut() throws IOException {
    if (isDown) {
      throw new IOException("a shard has no master");
    }
    return database.takeCut();
  }

  @Override
  public void startArchiver() {
    isArchiverRunning = settings.isArchiving();
  }

  @Override
  public void stopArchiver() {
    isArchiverRunning = false;
  }

  @Override
  public boolean takeArchiveFull() {
    boolean result = wasArchiveFull;
    wasArchiveFull = false;
    return result;
  }
}
