package io.vedette.backup.schedule;

import io.vedette.backup.BackupException;
import io.vedette.backup.BackupWriter;
import io.vedette.backup.archive.Archiver;
import io.vedette.backup.cut.SourceCluster;
import io.vedette.backup.storage.BackupStorage;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Takes the scheduled backups for one destination, deletes old ones, and runs the archiver. All I/O
 * happens on its own threads, and no failure leaves them. The public methods never block.
 */
public final class BackupJob {
  /** The database that is backed up. */
  public interface Database extends SourceCluster {
    /** Returns the database-wide settings that a backup stores. */
    Map<String, String> settings();

    /** Returns the IDs of the known sentinels. */
    Set<String> sentinelIds();
  }

  /** The interval at which the destination is checked between backups. */
  private static final long CHECK_MS = 60_000;

  /** Another process's upload is abandoned after this long without a write. */
  private static final long MAX_UPLOAD_IDLE_MS = 3_600_000;

  private static final Duration CUT_TIMEOUT = Duration.ofSeconds(30);

  private final Database database;
  private final BackupStorage storage;
  private final BackupDestination destination;
  private final Consumer<String> log;
  private final Consumer<String> warn;
  private final Thread thread = Thread.ofPlatform().name("backup").daemon().unstarted(this::run);
  private final Semaphore changes = new Semaphore(0);
  private volatile BackupSettings settings;
  private volatile boolean isStopped;
  private volatile long lastGoodMs;
  private volatile String error = "";

  /** The running archiver and its thread; null if there is none. Guarded by this. */
  private Archiver archiver;

  private Thread archiverThread;

  private long prunedFromMs;

  private BackupJob(
      Database database,
      BackupStorage storage,
      BackupSettings settings,
      Consumer<String> log,
      Consumer<String> warn) {
    this.database = database;
    this.storage = storage;
    this.destination = new BackupDestination(storage);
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

  public synchronized BackupStatus status(String sentinel) {
    long nowMs = System.currentTimeMillis();
    Archiver.Status archive = archiver == null ? new Archiver.Status(0, 0, "") : archiver.status();
    return new BackupStatus(
        settings.destination(),
        sentinel,
        settings.interval().toSeconds(),
        lastGoodMs == 0 ? -1 : Math.max(0, nowMs - lastGoodMs) / 1000,
        settings.isArchiving(),
        archive.lastCutMs() == 0 ? -1 : Math.max(0, nowMs - archive.lastCutMs()),
        archive.gaps(),
        error.isEmpty() && !archive.error().isEmpty() ? "archive: " + archive.error() : error);
  }

  private void run() {
    for (int failures = 0; !isStopped; ) {
      long waitMs;
      try {
        waitMs = runPass();
        failures = 0;
        error = "";
      } catch (IOException | BackupException | RuntimeException | Error e) {
        waitMs = BackupPlan.retryDelayMs(++failures);
        error = describe(e);
        if (!isStopped) {
          warn.accept("Scheduled backups failed; retrying in " + waitMs / 1000 + " s: " + error);
        }
      }
      try {
        if (changes.tryAcquire(waitMs, TimeUnit.MILLISECONDS)) {
          changes.drainPermits();
        }
      } catch (InterruptedException _) {
        // The loop ends if the job was stopped.
      }
    }
  }

  /** The message of a file system error is often only the path. */
  private static String describe(Throwable failure) {
    boolean isClear =
        failure instanceof FileSystemException file
            ? file.getReason() != null
            : failure instanceof IOException || failure instanceof BackupException;
    return isClear && failure.getMessage() != null ? failure.getMessage() : failure.toString();
  }

  /** Does what is due, and returns the time until the next pass. */
  private long runPass() throws IOException, BackupException {
    claim();
    BackupPlan plan = plan();
    // A master writes one snapshot at a time, and a new archive would take one for its base.
    if (plan.lastGoodMs() != 0) {
      startArchiver();
    }
    if (System.currentTimeMillis() >= plan.dueMs()) {
      // Deleting first makes room on a full destination.
      try {
        prune(plan);
      } catch (IOException _) {
        // A failure to delete must not prevent backups. The next call reports it.
      }
      backUp();
      claim();
      startArchiver();
      plan = plan();
    }
    prune(plan);
    return Math.clamp(plan.dueMs() - System.currentTimeMillis(), 0, CHECK_MS);
  }

  private void claim() throws IOException, BackupException {
    try {
      destination.claim(database.sentinelIds());
    } catch (BackupException e) {
      stopArchiver();
      throw e;
    }
  }

  private BackupPlan plan() throws IOException {
    BackupPlan plan = BackupPlan.of(destination.list(), settings, System.currentTimeMillis());
    lastGoodMs = plan.lastGoodMs();
    return plan;
  }

  private void backUp() throws IOException, BackupException {
    long startMs = System.currentTimeMillis();
    BackupStorage backup = destination.backup(startMs);
    try {
      destination.probe(startMs);
      BackupWriter.inBackground(backup).writeCut(database, database.settings(), CUT_TIMEOUT);
    } catch (IOException | BackupException | RuntimeException | Error e) {
      try {
        destination.delete(startMs);
      } catch (IOException _) {
        // A later pass deletes it as an incomplete backup.
      }
      throw e;
    }
    if (!destination.inspect(startMs).isComplete()) {
      destination.delete(startMs);
      throw new BackupException("files of " + backup + " were deleted while it was being written");
    }
    log.accept("Backed up to " + backup + " in " + (System.currentTimeMillis() - startMs) + " ms");
  }

  private void prune(BackupPlan plan) throws IOException {
    destination.discardUploads(System.currentTimeMillis() - MAX_UPLOAD_IDLE_MS);
    for (BackupPlan.Entry entry : plan.obsolete()) {
      if (destination.delete(entry.startMs())) {
        String kind =
            entry.isComplete() ? "expired" : entry.state().name().toLowerCase(Locale.ROOT);
        log.accept("Deleted the " + kind + " backup " + destination.backup(entry.startMs()));
      }
    }
    if (plan.keepFromMs() != prunedFromMs) {
      Archiver.prune(storage, plan.keepFromMs());
      prunedFromMs = plan.keepFromMs();
    }
  }

  private synchronized void startArchiver() {
    if (archiver == null && settings.isArchiving() && !isStopped) {
      Archiver started = new Archiver(database, storage, log);
      archiverThread = Thread.ofPlatform().name("archive").daemon().start(() -> archive(started));
      archiver = started;
    }
  }

  /** The archiver retries its own failures. After any other, the next pass starts a new one. */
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
