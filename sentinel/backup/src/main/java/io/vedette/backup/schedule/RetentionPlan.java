package io.vedette.backup.schedule;

import io.vedette.backup.BackupInventory.Entry;
import io.vedette.runtime.retry.Backoff;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides from the backups of a destination which of them to delete. Pure. Times are Unix times at
 * which backups started.
 *
 * @param lastGoodMs the newest good backup; 0 if there is none
 * @param lastIntactMs the newest good or partial backup; 0 if there is none
 * @param base the good backup from which the start of the retention period is restored; empty if
 *     the period reaches further back than the backups
 * @param obsolete the backups to delete, oldest first
 */
record RetentionPlan(
    long lastGoodMs, long lastIntactMs, Optional<Entry> base, List<Entry> obsolete) {
  /**
   * After this time, no other sentinel is assumed to be writing a backup without a manifest. Two
   * sentinels that cannot reach each other can both run the schedule, and a backup can take hours.
   */
  private static final long ABANDONED_AFTER_MS = 86_400_000;

  private static final Backoff BACKOFF = new Backoff(1_000, 900_000);

  /**
   * Plans for a retention period that starts at {@code windowMs}.
   *
   * @param isBase whether the archive can be replayed on top of a backup
   */
  static RetentionPlan of(List<Entry> entries, Predicate<Entry> isBase, long windowMs, long nowMs) {
    // Backups from the future neither postpone the next one nor are deleted.
    List<Entry> past =
        entries.stream()
            .filter(entry -> entry.isPast(nowMs))
            .sorted(Comparator.comparingLong(Entry::startMs))
            .toList();
    long lastGoodMs = startOf(newest(past, Entry::isGood));
    long lastIntactMs = startOf(newest(past, Entry::isIntact));
    List<Entry> bases =
        past.stream().filter(entry -> entry.startMs() <= windowMs).filter(isBase).toList();
    Optional<Entry> base = newest(bases, Entry::isGood);
    // A partial backup replaces no good one, but the archive can be replayed on top of it.
    Optional<Entry> intactBase = newest(bases, Entry::isIntact);
    return new RetentionPlan(
        lastGoodMs,
        lastIntactMs,
        base,
        past.stream()
            .filter(entry ->
                entry.startMs()
                    < switch (entry.state()) {
                      case GOOD -> startOf(base);
                      case PARTIAL, DAMAGED -> startOf(intactBase);
                      case INCOMPLETE -> Math.max(lastIntactMs, nowMs - ABANDONED_AFTER_MS);
                      case UNREADABLE -> Long.MIN_VALUE;
                    })
            .toList());
  }

  private static Optional<Entry> newest(List<Entry> entries, Predicate<Entry> test) {
    return entries.reversed().stream().filter(test).findFirst();
  }

  private static long startOf(Optional<Entry> entry) {
    return entry.map(Entry::startMs).orElse(0L);
  }

  /** Returns the time from which the archive is needed; 0 if all of it is. */
  long keepFromMs() {
    return startOf(base);
  }

  /** Returns the number of obsolete backups that still have usable data. */
  long expiredBackups() {
    return obsolete.stream().filter(entry -> entry.backup().isPresent()).count();
  }

  /** Returns the delay after this many consecutive failures. */
  static long retryDelayMs(int failures) {
    return BACKOFF.delayMs(failures);
  }
}
