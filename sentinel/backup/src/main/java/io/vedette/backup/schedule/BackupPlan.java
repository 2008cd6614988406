package io.vedette.backup.schedule;

import java.util.Comparator;
import java.util.List;

/**
 * Decides from the contents of a destination when the next backup is due and what to delete. Pure.
 * Times are Unix times at which backups started.
 *
 * @param lastGoodMs the newest complete backup; 0 if there is none
 * @param dueMs when the next backup starts
 * @param keepFromMs the oldest complete backup that stays; 0 if there is none
 * @param obsolete the backups to delete, oldest first
 */
record BackupPlan(long lastGoodMs, long dueMs, long keepFromMs, List<Entry> obsolete) {
  /**
   * After this time, no other sentinel is assumed to be writing a backup without a manifest. Two
   * sentinels that cannot reach each other can both run the schedule, and a backup can take hours.
   */
  private static final long ABANDONED_AFTER_MS = 86_400_000;

  /** A backup that is further in the future was written with a wrong clock, or ours is wrong. */
  static final long MAX_CLOCK_SKEW_MS = 60_000;

  private static final long FIRST_RETRY_MS = 1_000;
  private static final long MAX_RETRY_MS = 900_000;

  enum State {
    /** The backup has a manifest and every file that it names. */
    COMPLETE,
    /** Complete, but a shard was importing slots, so its stream cannot be replayed on top. */
    IMPORTING,
    /** A file of the manifest is missing. The other files can still be restored. */
    DAMAGED,
    /** The backup has no manifest. */
    INCOMPLETE;

    boolean isComplete() {
      return this == COMPLETE || this == IMPORTING;
    }
  }

  /** A backup directory. */
  record Entry(long startMs, State state) {
    boolean isComplete() {
      return state.isComplete();
    }
  }

  static BackupPlan of(List<Entry> entries, BackupSettings settings, long nowMs) {
    // Backups from the future neither postpone the next one nor are deleted.
    List<Entry> past =
        entries.stream()
            .filter(entry -> entry.startMs() <= nowMs + MAX_CLOCK_SKEW_MS)
            .sorted(Comparator.comparingLong(Entry::startMs))
            .toList();
    List<Long> good = past.stream().filter(Entry::isComplete).map(Entry::startMs).toList();
    long lastGoodMs = good.isEmpty() ? 0 : good.getLast();
    // The newest backup before the window is the base for restoring to the start of the window.
    long windowMs = nowMs - settings.retention().toMillis();
    long keepFromMs =
        past.stream()
            .filter(entry -> entry.isComplete() && entry.startMs() <= windowMs)
            .filter(entry -> entry.state() != State.IMPORTING || !settings.isArchiving())
            .map(Entry::startMs)
            .reduce(good.isEmpty() ? 0 : good.getFirst(), Math::max);
    long abandonedMs = Math.max(lastGoodMs, nowMs - ABANDONED_AFTER_MS);
    return new BackupPlan(
        lastGoodMs,
        good.isEmpty() ? nowMs : lastGoodMs + settings.interval().toMillis(),
        keepFromMs,
        past.stream()
            .filter(
                entry ->
                    entry.startMs()
                        < switch (entry.state()) {
                          case COMPLETE, IMPORTING -> keepFromMs;
                          case DAMAGED -> Math.min(windowMs, lastGoodMs);
                          case INCOMPLETE -> abandonedMs;
                        })
            .toList());
  }

  /** Returns the delay after this many consecutive failures. */
  static long retryDelayMs(int failures) {
    return Math.min(FIRST_RETRY_MS << Math.min(failures - 1, 20), MAX_RETRY_MS);
  }
}
