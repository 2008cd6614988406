package io.vedette.backup.schedule;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Delays a shortened retention, because {@code 7} (seconds) and {@code 6M} (minutes) are easily
 * taken for days and months. A longer retention applies at once. Pure.
 *
 * @param appliedMs the retention that is in force
 * @param wantedMs the configured retention
 * @param waitedMs how long it has waited, by monotonic clocks, so that a wrong date cannot end the
 *     wait
 */
record RetentionGrace(long appliedMs, long wantedMs, long waitedMs) {
  /** Keeps everything, for a destination whose earlier retention is unknown. */
  static final RetentionGrace UNKNOWN = inForce(Long.MAX_VALUE);

  private static final Pattern FORMAT =
      Pattern.compile("applied-ms (\\d+)\nwanted-ms (\\d+)\nwaited-ms (\\d+)\n");

  static RetentionGrace inForce(long retentionMs) {
    return new RetentionGrace(retentionMs, retentionMs, 0);
  }

  RetentionGrace next(BackupSettings settings, long elapsedMs) {
    long configuredMs = settings.retention().toMillis();
    RetentionGrace next =
        new RetentionGrace(
            appliedMs, configuredMs, configuredMs == wantedMs ? waitedMs + elapsedMs : 0);
    return configuredMs >= appliedMs || next.remainingMs(settings) <= 0
        ? inForce(configuredMs)
        : next;
  }

  boolean isPending() {
    return wantedMs < appliedMs;
  }

  long remainingMs(BackupSettings settings) {
    return settings.retentionGrace().toMillis() - waitedMs;
  }

  String encode() {
    return "applied-ms " + appliedMs + "\nwanted-ms " + wantedMs + "\nwaited-ms " + waitedMs + "\n";
  }

  /** Returns empty for a damaged text. */
  static Optional<RetentionGrace> decode(String text) {
    Matcher values = FORMAT.matcher(text);
    try {
      return values.matches()
          ? Optional.of(
              new RetentionGrace(
                  Long.parseLong(values.group(1)),
                  Long.parseLong(values.group(2)),
                  Long.parseLong(values.group(3))))
          : Optional.empty();
    } catch (NumberFormatException _) {
      return Optional.empty();
    }
  }
}
