package io.vedette.backup.schedule;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;

/** The name of a scheduled backup's directory: its start time in UTC, followed by a slash. */
public final class ScheduledBackupName {
  static final DateTimeFormatter FORMAT =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z/'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private ScheduledBackupName() {}

  /** Whether the name has this form and its time is not in the future, apart from clock skew. */
  public static boolean isPast(String name, long nowMs) {
    try {
      return Instant.from(FORMAT.parse(name)).toEpochMilli()
          <= nowMs + BackupPlan.MAX_CLOCK_SKEW_MS;
    } catch (DateTimeParseException _) {
      return false;
    }
  }
}
