package io.vedette.backup.schedule;

import io.vedette.backup.BackupException;
import io.vedette.backup.BackupWriter;
import io.vedette.backup.SiteRecord;
import io.vedette.backup.SiteRecords;
import io.vedette.backup.archive.Archiver;
import io.vedette.backup.cut.Cut;
import io.vedette.backup.cut.CutClient;
import io.vedette.backup.cut.SourceCluster;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.runtime.MonotonicClock;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs the {@link BackupSchedule} and the archiver for one destination. All I/O happens on its own
 * threads, and failures do not propagate to the caller. The public methods never block.
 */
public final class BackupJob {
  /** The database that is backed up. */
  public interface Database extends SourceCluster {
    /** Returns the database-wide settings that a backup stores. */
    Map<String, String> settings();

    /** Returns the IDs of the known sentinels. */
    Set<String> sentinelIds();

    /** Whether the primary that the destination names has replaced this cluster. */
    boolean isReplacedBy(SiteRecord primary);
  }

  private static final Duration CUT_TIMEOUT = Duration.ofSeconds(30);

  /** The archive must resume as soon as an outage ends, so its probes do not back off. */
  private static final long PROBE_MS = 1_000;

  private final Database database;
  private final BackupStorage storage;
  private final BackupSchedule schedule;
  private final Consumer<String> log;
  private final Consumer<String> warn;
  private final Thread thread = Thread.ofPlatform().name("backup").daemon().unstarted(this::run);
  private final Semaphore changes = new Semaphore(0);
  private volatile BackupSettings settings;
  private volatile boolean isStopped;

  private volatile String error = "";

  /** The running archiver and its thread; null if there is none. Guarded by this. */
  private Archiver archiver;

  private volatile Thread archiverThread;

  private BackupJob(
      Database database,
      BackupStorage storage,
      BackupSettings settings,
      Consumer<String> log,
      Consumer<String> warn) {
    this.database = database;
    this.storage = storage;
    this.schedule =
        new BackupSchedule(
            new DatabaseActions(),
            storage,
            System::currentTimeMillis,
            MonotonicClock::nowMs,
            log,
            warn);
    this.settings = settings;
    this.log = log;
    this.warn = warn;
  }

  public static BackupJob start(
      Database database,
      BackupStorage storage,
      BackupSettings settings,
      Consumer<String> log,
      Consumer<String> warn) {
    BackupJob job = new BackupJob(database, storage, settings, log, warn);
    job.thread.start();
    return job;
  }

  /** Applies settings with the same destination. A change also retries a failure at once. */
  public void update(BackupSettings next) {
    if (!next.equals(settings)) {
      settings = next;
      if (!next.isArchiving()) {
        stopArchiver();
      }
      changes.release();
    }
  }

  /** Cancels the work without waiting, because a file system can hang. */
  public void stop() {
    isStopped = true;
    thread.interrupt();
    stopArchiver();
  }

  /** Waits for the threads of a stopped job, each for at most this time. */
  public void awaitStop(long timeoutMs) throws InterruptedException {
    thread.join(timeoutMs);
    if (archiverThread != null) {
      archiverThread.join(timeoutMs);
    }
  }

  /** Whether the schedule may still use the destination. */
  boolean isRunning() {
    return thread.isAlive();
  }

  /** Returns the running archiver, if there is one. */
  public synchronized Optional<Archiver> archiver() {
    return Optional.ofNullable(archiver);
  }

  public synchronized BackupStatus status(String sentinel) {
    long nowMs = System.currentTimeMillis();
    long lastGoodMs = schedule.lastGoodMs();
    Archiver.Status archive = archiver == null ? new Archiver.Status(0, 0, "") : archiver.status();
    return new BackupStatus(
        settings.destination(),
        sentinel,
        settings.interval().toSeconds(),
        lastGoodMs == 0 ? -1 : Math.max(0, nowMs - lastGoodMs) / 1000,
        settings.isArchiving(),
        archive.lastCutMs() == 0 ? -1 : Math.max(0, nowMs - archive.lastCutMs()),
        archive.gaps(),
        schedule.retentionNotice(),
        error.isEmpty() && !archive.error().isEmpty() ? "archive: " + archive.error() : error);
  }

  private void run() {
    for (int failures = 0; !isStopped; ) {
      long waitMs;
      boolean isReachable = false;
      try {
        SiteRecord primary = SiteRecords.read(storage).primary();
        isReachable = true;
        requirePrimary(primary);
        waitMs = schedule.runPass(settings);
        failures = 0;
        error = schedule.problem();
      } catch (IOException | BackupException | RuntimeException | Error e) {
        boolean isProbing = !isReachable && settings.isArchiving() && archiver().isEmpty();
        boolean isRepeated = isProbing && !error.isEmpty();
        waitMs = isProbing ? PROBE_MS : RetentionPlan.retryDelayMs(++failures);
        error = describe(e);
        if (!isStopped && !isRepeated) {
          warn.accept("Scheduled backups failed; retrying in " + waitMs / 1000 + " s: " + error);
        }
      }
      try {
        if (changes.tryAcquire(waitMs, TimeUnit.MILLISECONDS)) {
          changes.drainPermits();
          // New settings may need a second pass, which must not wait for the old backoff.
          failures = 0;
        }
      } catch (InterruptedException _) {
        // The loop ends if the job was stopped.
      }
    }
  }

  /** A replaced primary must not add an outdated backup before it has stepped down. */
  private void requirePrimary(SiteRecord primary) throws BackupException {
    if (database.isReplacedBy(primary)) {
      throw new BackupException(
          storage
              + " belongs to a site that was promoted; run 'vedette standby rejoin', or choose another backup-destination");
    }
  }

  /** The message of a file system error is often only the path. */
  private static String describe(Throwable failure) {
    if (failure instanceof NoSuchFileException file && file.getReason() == null) {
      return file.getMessage() + ": No such file or directory";
    }
    boolean isClear =
        failure instanceof FileSystemException file
            ? file.getReason() != null
            : failure instanceof IOException || failure instanceof BackupException;
    return isClear && failure.getMessage() != null ? failure.getMessage() : failure.toString();
  }

  private final class DatabaseActions implements BackupSchedule.Actions {
    @Override
    public Set<String> sentinelIds() {
      return database.sentinelIds();
    }

    @Override
    public void backUp(BackupStorage backup) throws IOException, BackupException {
      BackupWriter.inBackground(backup).writeCut(database, database.settings(), CUT_TIMEOUT);
    }

    @Override
    public Cut takeCut() throws IOException {
      try (CutClient cuts = new CutClient(database)) {
        return cuts.take();
      }
    }

    @Override
    public void startArchiver() {
      BackupJob.this.startArchiver();
    }

    @Override
    public void stopArchiver() {
      BackupJob.this.stopArchiver();
    }

    @Override
    public boolean takeArchiveFull() {
      synchronized (BackupJob.this) {
        return archiver != null && archiver.takeFull();
      }
    }
  }

  private synchronized void startArchiver() {
    if (archiver == null && settings.isArchiving() && !isStopped) {
      Archiver started = new Archiver(database, storage, () -> settings.archiveInterval(), log);
      archiverThread = Thread.ofPlatform().name("archive").daemon().start(() -> archive(started));
      archiver = started;
    }
  }

  /** Runs the archiver. If it fails unexpectedly, the next pass starts a new one. */
  private void archive(Archiver started) {
    try {
      started.run();
    } catch (RuntimeException | Error e) {
      error = "archive: " + e;
      warn.accept("The archiver failed and will be restarted: " + e);
    } finally {
      synchronized (this) {
        archiver = archiver == started ? null : archiver;
      }
    }
  }

  private synchronized void stopArchiver() {
    if (archiver != null) {
      archiverThread.interrupt();
      archiver = null;
    }
  }
}
