package io.vedette.backup.schedule;

import io.vedette.backup.BackupInventory;
import io.vedette.backup.BackupInventory.Entry;
import io.vedette.backup.archive.ArchivePruner;
import io.vedette.backup.storage.BackupStorage;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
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

  /**
   * The number of good backups that early deletion keeps during a grace period. With fewer, no
   * period between two backups remains restorable.
   */
  private static final int MIN_BACKUPS_IN_GRACE = 2;

  private final BackupStorage storage;
  private final BackupDestination destination;
  private final BackupInventory inventory;
  private final LongSupplier clockMs;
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
      LongSupplier clockMs,
      LongSupplier monotonicMs,
      Consumer<String> log,
      Consumer<String> warn) {
    this.storage = storage;
    this.destination = destination;
    this.inventory = inventory;
    this.clockMs = clockMs;
    this.monotonicMs = monotonicMs;
    this.graceUpdatedMs = monotonicMs.getAsLong();
    this.log = log;
    this.warn = warn;
  }

  /**
   * Describes what will be deleted when the grace period ends; empty outside a grace period.
   * Thread-safe.
   */
  String notice() {
    return notice;
  }

  /** Deletes the data that has expired under the retention in force. */
  void prune(BackupSettings settings, long nowMs) throws IOException {
    discardUploads(nowMs);
    Planner planner = planner(settings, nowMs);
    updateGrace(settings, planner);
    long windowMs = grace.windowMs(grace.appliedMs());
    RetentionPlan plan = planner.plan(windowMs);
    if (plan.expiredBackups() > 0 || plan.keepFromMs() != prunedFromMs) {
      plan = verifiedPlan(settings, windowMs, nowMs);
    }
    delete(plan);
    // This comes last, because a full destination has room only after the deletions.
    if (storedGrace == null || grace.isNewerThan(storedGrace)) {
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

  boolean checkShortening(BackupSettings settings, long nowMs) throws IOException {
    updateGrace(settings, planner(settings, nowMs));
    return grace.isShortening();
  }

  /** Whether the archive ends before the retention period that is in force. */
  boolean checkArchiveExpired(BackupSettings settings, long nowMs) throws IOException {
    return !checkShortening(settings, nowMs)
        && ArchivePruner.endMs(storage) < grace.windowMs(grace.appliedMs());
  }

  /**
   * Deletes the oldest backup that the configured retention does not cover. A shortened retention
   * applies even during its grace period, as long as two good backups remain. Returns false if
   * there is no such backup.
   */
  boolean deleteOldest(BackupSettings settings, long nowMs) throws IOException {
    Planner planner = planner(settings, nowMs);
    updateGrace(settings, planner);
    long limitMs =
        Math.clamp(
            planner.startOfNewestGood(MIN_BACKUPS_IN_GRACE),
            grace.windowMs(grace.appliedMs()),
            grace.windowMs(grace.wantedMs()));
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

    /** Returns when the oldest of this many newest good backups started; 0 if there are fewer. */
    long startOfNewestGood(int count) {
      return entries.reversed().stream()
          .filter(entry -> entry.isGood() && entry.isPast(nowMs))
          .skip(count - 1)
          .mapToLong(Entry::startMs)
          .findFirst()
          .orElse(0);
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
    boolean cutsArchive = settings.isArchiving() && wanted.base().isPresent();
    if (grace == null) {
      storedGrace = destination.readRetention().orElse(null);
      grace =
          Objects.requireNonNullElse(
              storedGrace,
              wanted.expiredBackups() > 0 || cutsArchive
                  ? RetentionGrace.UNKNOWN
                  : RetentionGrace.alreadyApplied(wantedMs));
    }
    RetentionGrace before = grace;
    long elapsedMs = monotonicMs.getAsLong() - graceUpdatedMs;
    graceUpdatedMs += elapsedMs;
    grace = grace.next(settings, clockMs.getAsLong(), elapsedMs);
    notice = describe(settings, wanted, planner, cutsArchive);
    if (grace.isShortening() && grace.wantedMs() != before.wantedMs()
        || grace.jumpMs() > before.jumpMs()) {
      warn.accept(notice);
    }
  }

  private String describe(
      BackupSettings settings, RetentionPlan wanted, Planner planner, boolean cutsArchive) {
    long endMs = grace.clockMs() + settings.retentionGrace().toMillis();
    List<String> changes = new ArrayList<>();
    if (grace.isShortening()) {
      changes.add(
          "the shorter backup-retention "
              + BackupSettings.format(settings.retention())
              + " applies from "
              + inSeconds(endMs - grace.waitedMs()));
    }
    if (grace.jumpMs() > 0) {
      changes.add(
          "a clock jump or downtime of "
              + BackupStatus.span(grace.jumpMs() / 1000)
              + " counts for the retention from "
              + inSeconds(endMs - grace.jumpWaitedMs()));
    }
    if (changes.isEmpty()) {
      return "";
    }
    return String.format(
        Locale.ROOT,
        "%s; it would now delete %d of %d backups%s; lower backup-retention-grace to apply it sooner",
        String.join(", and ", changes),
        wanted.expiredBackups(),
        planner.entries.stream().filter(entry -> entry.backup().isPresent()).count(),
        cutsArchive ? " and the archive before " + inSeconds(wanted.keepFromMs()) : "");
  }

  private static Instant inSeconds(long timeMs) {
    return Instant.ofEpochSecond(timeMs / 1000);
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
