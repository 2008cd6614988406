package io.vedette.cli.recovery;

import io.vedette.cluster.ClusterException;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.Locale;
import java.util.OptionalLong;

/** Parses and formats the value of {@code --until}. */
public final class RecoveryTime {
  private static final DateTimeFormatter UTC =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private RecoveryTime() {}

  public static String format(long timeMs) {
    return UTC.format(Instant.ofEpochMilli(timeMs));
  }

  /**
   * Returns the Unix time in milliseconds; empty for {@code latest}.
   *
   * @param localZone applies to a time without an offset
   */
  public static OptionalLong parse(String text, ZoneId localZone) {
    if (text.equalsIgnoreCase("latest")) {
      return OptionalLong.empty();
    }
    if (text.matches("\\d{13}")) {
      return OptionalLong.of(Long.parseLong(text));
    }
    if (text.matches("\\d{10}(\\.\\d+)?")) {
      return OptionalLong.of(new BigDecimal(text).movePointRight(3).longValue());
    }
    // ISO 8601 also allows an offset without a colon, as 'date +%z' prints it.
    String iso = text.replaceFirst(" ", "T").replaceFirst("(T.*[+-]\\d\\d)(\\d\\d)$", "$1:$2");
    try {
      TemporalAccessor time =
          DateTimeFormatter.ISO_DATE_TIME.parseBest(iso, ZonedDateTime::from, LocalDateTime::from);
      ZonedDateTime zoned =
          time instanceof LocalDateTime local ? inZone(local, localZone) : (ZonedDateTime) time;
      return OptionalLong.of(zoned.toInstant().toEpochMilli());
    } catch (DateTimeException | ArithmeticException e) {
      throw new ClusterException(
          "--until "
              + text
              + " is not a time; use 2026-12-26T18:00:00Z, a local time such as"
              + " 2026-12-26T18:00:00, a Unix time, or 'latest'",
          e);
    }
  }

  private static ZonedDateTime inZone(LocalDateTime time, ZoneId zone) {
    if (zone.getRules().getValidOffsets(time).size() != 1) {
      throw new ClusterException(
          "--until "
              + time
              + " is ambiguous, because the clocks of "
              + zone
              + " change then; add an offset such as +01:00");
    }
    return time.atZone(zone);
  }
}
