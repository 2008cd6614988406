package io.vedette.backup.schedule;

import io.vedette.backup.BackupInventory;
import io.vedette.backup.BackupInventory.Entry;
import io.vedette.backup.archive.ArchivePruner;
import io.vedette.backup.storage.BackupStorage;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** Deletes the backups and the parts of the archive that have expired. Not thread-safe. */
final class BackupRetention {
  /** Another process's upload is abandoned after this long without a write. */
  private static final long MAX_UPLOAD_IDLE_MS = 3_600_000;

  private final BackupStorage storage;
  private final BackupDestination destination;
  private final BackupInventory inventory;
  private final LongSupplier monotonicMs;
  private final Consumer<String> log;
  private final Consumer<String> warn;

  /** Null until it has been read from the destination. */
  private RetentionGrace grace;

  private RetentionGrace storedGrace;
  private long graceUpdatedMs;
  private long prunedFromMs;

  /**
   * The last backup that was read in full. A deletion that keeps failing must not read it again.
   */
  private long verifiedMs;

  private long verifiedNewestMs;
  private boolean isCleanupFailing;
  private volatile String notice = "";

  BackupRetention(
      BackupStorage storage,
      BackupDestination destination,
      BackupInventory inventory,
      LongSupplier monotonicMs,
      Consumer<String> log,
      Consumer<String> warn) {
    this.storage = storage;
    this.destination = destination;
    this.inventory = inventory;
    this.monotonicMs = monotonicMs;
    this.graceUpdatedMs = monotonicMs.getAsLong();
    this.log = log;
    this.warn = warn;
  }

  /** Describes what a shortened retention is about to delete; empty if none waits. Thread-safe. */
  String notice() {
    return notice;
  }

  /** Deletes what the retention that is in force does not cover. */
  void prune(BackupSettings settings, long nowMs) throws IOException {
    discardUploads(nowMs);
    Planner planner = planner(settings, nowMs);
    updateGrace(settings, planner);
    long windowMs = nowMs - grace.appliedMs();
    RetentionPlan plan = planner.plan(windowMs);
    if (plan.expiredBackups() > 0 || plan.keepFromMs() != prunedFromMs) {
      plan = verifiedPlan(settings, windowMs, nowMs);
    }
    delete(plan);
    // This comes last, because a full destination has room only after the deletions.
    if (!grace.equals(storedGrace)) {
      destination.writeRetention(grace);
      storedGrace = grace;
    }
    if (planner.entries.stream().anyMatch(Entry::mayBePartial)) {
      verifyNewest(Entry::mayBePartial, nowMs);
    }
  }

  /**
   * Reads the newest good backup in full if it is in doubt, and older ones while that check fails.
   * Returns whether a good backup remains.
   */
  boolean verifyNewest(Predicate<Entry> isInDoubt, long nowMs) throws IOException {
    for (Entry entry : inventory.list().reversed()) {
      if (entry.isGood() && entry.isPast(nowMs)) {
        if (!isInDoubt.test(entry)) {
          return true;
        }
        if (entry.startMs() == verifiedNewestMs || verify(entry)) {
          verifiedNewestMs = entry.startMs();
          return true;
        }
      }
    }
    return false;
  }

  private boolean verify(Entry entry) throws IOException {
    boolean isGood = inventory.verify(entry);
    if (!isGood) {
      warn.accept(
          "The backup "
              + destination.backup(entry.startMs())
              + " "
              + inventory.inspect(entry.path(), entry.startMs()).problem()
              + "; keeping older data");
    }
    return isGood;
  }

  boolean isInGracePeriod(BackupSettings settings, long nowMs) throws IOException {
    updateGrace(settings, planner(settings, nowMs));
    return grace.isPending();
  }

  /**
   * Deletes the oldest backup that the configured retention does not cover, without waiting for the
   * grace period. Returns false if there is none.
   */
  boolean deleteOldest(BackupSettings settings, long nowMs) throws IOException {
    Planner planner = planner(settings, nowMs);
    long limitMs = nowMs - settings.retention().toMillis();
    OptionalLong windowMs =
        LongStream.concat(
                planner.entries.stream().mapToLong(Entry::startMs), LongStream.of(limitMs))
            .filter(startMs -> startMs <= limitMs)
            .filter(startMs -> planner.plan(startMs).expiredBackups() > 0)
            .min();
    if (windowMs.isPresent()) {
      delete(verifiedPlan(settings, windowMs.getAsLong(), nowMs));
    }
    return windowMs.isPresent();
  }

  /** The contents of the destination at one time. */
  private record Planner(List<Entry> entries, Predicate<Entry> isBase, long nowMs) {
    RetentionPlan plan(long windowMs) {
      return RetentionPlan.of(entries, isBase, windowMs, nowMs);
    }
  }

  private Planner planner(BackupSettings settings, long nowMs) throws IOException {
    return new Planner(
        inventory.list(),
        settings.isArchiving() ? ArchivePruner.baseTest(storage) : _ -> true,
        nowMs);
  }

  /**
   * Inspects all backups again. A backup replaces older ones only after it has been read in full.
   */
  private RetentionPlan verifiedPlan(BackupSettings settings, long windowMs, long nowMs)
      throws IOException {
    while (true) {
      inventory.forget();
      RetentionPlan plan = planner(settings, nowMs).plan(windowMs);
      boolean replacesData = plan.expiredBackups() > 0 || settings.isArchiving();
      if (plan.base().isEmpty() || !replacesData) {
        return plan;
      }
      if (plan.keepFromMs() == verifiedMs || verify(plan.base().orElseThrow())) {
        verifiedMs = plan.keepFromMs();
        return plan;
      }
    }
  }

  private void delete(RetentionPlan plan) throws IOException {
    for (Entry entry : plan.obsolete()) {
      inventory.forget();
      if (destination.delete(entry.startMs())) {
        String kind = entry.isGood() ? "expired" : entry.state().name().toLowerCase(Locale.ROOT);
        log.accept("Deleted the " + kind + " backup " + destination.backup(entry.startMs()));
      }
    }
    if (plan.base().isPresent() && plan.keepFromMs() != prunedFromMs) {
      ArchivePruner.prune(storage, plan.keepFromMs());
    }
    prunedFromMs = plan.keepFromMs();
  }

  private void updateGrace(BackupSettings settings, Planner planner) throws IOException {
    long wantedMs = settings.retention().toMillis();
    RetentionPlan wanted = planner.plan(planner.nowMs - wantedMs);
    if (grace == null) {
      storedGrace = destination.readRetention().orElse(null);
      grace =
          Objects.requireNonNullElse(
              storedGrace,
              wanted.expiredBackups() > 0
                  ? RetentionGrace.UNKNOWN
                  : RetentionGrace.inForce(wantedMs));
    }
    RetentionGrace before = grace;
    long elapsedMs = monotonicMs.getAsLong() - graceUpdatedMs;
    graceUpdatedMs += elapsedMs;
    grace = grace.next(settings, elapsedMs);
    notice = grace.isPending() ? describe(settings, wanted, planner) : "";
    if (grace.isPending() && grace.wantedMs() != before.wantedMs()) {
      warn.accept(notice);
    }
  }

  private String describe(BackupSettings settings, RetentionPlan wanted, Planner planner) {
    boolean cutsArchive = settings.isArchiving() && wanted.base().isPresent();
    return String.format(
        Locale.ROOT,
        "the shorter backup-retention %s applies from %s; it would now delete %d of %d backups%s",
        BackupSettings.format(settings.retention()),
        Instant.ofEpochSecond((planner.nowMs + grace.remainingMs(settings)) / 1000),
        wanted.expiredBackups(),
        planner.entries.stream().filter(entry -> entry.backup().isPresent()).count(),
        cutsArchive
            ? " and the archive before " + Instant.ofEpochSecond(wanted.keepFromMs() / 1000)
            : "");
  }

  /**
   * Many buckets deny the listing of uploads. That wastes some space, but must not stop retention.
   */
  private void discardUploads(long nowMs) {
    try {
      destination.discardUploads(nowMs - MAX_UPLOAD_IDLE_MS);
      isCleanupFailing = false;
    } catch (IOException e) {
      if (!isCleanupFailing) {
        warn.accept("Cannot discard abandoned uploads: " + e.getMessage());
      }
      isCleanupFailing = true;
    }
  }
}
