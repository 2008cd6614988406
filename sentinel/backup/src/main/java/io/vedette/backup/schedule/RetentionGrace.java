package io.vedette.backup.schedule;

import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Delays every change that makes data expire sooner: a shortened retention, because {@code 7}
 * (seconds) and {@code 6M} (minutes) are easily taken for days and months, and a forward jump of
 * the clock. The opposite changes apply at once. Delays are measured by monotonic clocks, so that a
 * wrong date cannot end them. Does no I/O.
 *
 * @param appliedMs the retention that is in force
 * @param wantedMs the configured retention
 * @param waitedMs how long the configured retention has been pending
 * @param clockMs the Unix time of the last update; 0 if it is unknown
 * @param jumpMs the forward clock jump that is included in {@code clockMs} but does not count yet
 * @param jumpWaitedMs how long that jump has been pending; the average, if it has several parts
 */
record RetentionGrace(
    long appliedMs, long wantedMs, long waitedMs, long clockMs, long jumpMs, long jumpWaitedMs) {
  /** Keeps everything, for a destination whose earlier retention is unknown. */
  static final RetentionGrace UNKNOWN = alreadyApplied(Long.MAX_VALUE);

  /**
   * The interval at which the stored time is updated. Each update costs a request, and a version in
   * a versioned bucket.
   */
  private static final long MAX_STORED_CLOCK_AGE_MS = 300_000;

  /**
   * The largest clock drift that is not a jump. It exceeds the age of the stored time, so that a
   * takeover by another sentinel does not count as a jump.
   */
  private static final long MAX_DRIFT_MS = 2 * MAX_STORED_CLOCK_AGE_MS;

  private static final Pattern FORMAT =
      Pattern.compile(
          "applied-ms (\\d+)\nwanted-ms (\\d+)\nwaited-ms (\\d+)\n"
              + "(?:clock-ms (\\d+)\njump-ms (\\d+)\njump-waited-ms (\\d+)\n)?");

  static RetentionGrace alreadyApplied(long retentionMs) {
    return new RetentionGrace(retentionMs, retentionMs, 0, 0, 0, 0);
  }

  /** Returns the state at {@code nowMs}, after {@code elapsedMs} by the monotonic clock. */
  RetentionGrace next(BackupSettings settings, long nowMs, long elapsedMs) {
    long graceMs = settings.retentionGrace().toMillis();
    long configuredMs = settings.retention().toMillis();
    long nextWaitedMs = configuredMs == wantedMs ? waitedMs + elapsedMs : 0;
    boolean retentionWaits = configuredMs < appliedMs && nextWaitedMs < graceMs;

    long driftMs = clockMs == 0 ? 0 : nowMs - clockMs - elapsedMs;
    long nextJumpMs = Math.abs(driftMs) > MAX_DRIFT_MS ? jumpMs + driftMs : jumpMs;
    long nextJumpWaitedMs =
        nextJumpMs > jumpMs ? averageWaitMs(nextJumpMs) : jumpWaitedMs + elapsedMs;
    boolean jumpWaits = nextJumpMs > MAX_DRIFT_MS && nextJumpWaitedMs < graceMs;

    return new RetentionGrace(
        retentionWaits ? appliedMs : configuredMs,
        configuredMs,
        retentionWaits ? nextWaitedMs : 0,
        nowMs,
        jumpWaits ? nextJumpMs : 0,
        jumpWaits ? nextJumpWaitedMs : 0);
  }

  /**
   * Returns how long a grown jump has waited on average, its new part counting as 0. A downtime is
   * a jump too, so a full reset would keep the backups of a cluster that stops every night for
   * ever.
   */
  private long averageWaitMs(long grownJumpMs) {
    return (long) (jumpWaitedMs * ((double) jumpMs / grownJumpMs));
  }

  boolean isShortening() {
    return wantedMs < appliedMs;
  }

  /**
   * Returns the start of a retention period, ignoring a clock jump whose grace period has not
   * ended.
   */
  long windowMs(long retentionMs) {
    return Math.max(0, clockMs - jumpMs) - retentionMs;
  }

  /** Whether the stored state must be replaced by this one. */
  boolean isNewerThan(RetentionGrace stored) {
    return Math.abs(clockMs - stored.clockMs) >= MAX_STORED_CLOCK_AGE_MS
        || !stored.equals(
            new RetentionGrace(
                appliedMs, wantedMs, waitedMs, stored.clockMs, jumpMs, jumpWaitedMs));
  }

  String encode() {
    return ("applied-ms " + appliedMs + "\nwanted-ms " + wantedMs + "\nwaited-ms " + waitedMs)
        + ("\nclock-ms " + clockMs + "\njump-ms " + jumpMs)
        + ("\njump-waited-ms " + jumpWaitedMs + "\n");
  }

  /** Returns empty for a damaged text. */
  static Optional<RetentionGrace> decode(String text) {
    Matcher values = FORMAT.matcher(text);
    IntToLongFunction value = i -> values.group(i) == null ? 0 : Long.parseLong(values.group(i));
    try {
      return values.matches()
          ? Optional.of(
              new RetentionGrace(
                  value.applyAsLong(1),
                  value.applyAsLong(2),
                  value.applyAsLong(3),
                  value.applyAsLong(4),
                  value.applyAsLong(5),
                  value.applyAsLong(6)))
          : Optional.empty();
    } catch (NumberFormatException _) {
      return Optional.empty();
    }
  }
}
