package io.vedette.backup.schedule;

import io.vedette.backup.archive.Archiver;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.backup.storage.S3Storage;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.config.DirectiveType;
import io.vedette.runtime.config.InvalidValueException;
import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The settings of scheduled backups.
 *
 * @param destination an absolute directory or an S3 URL; empty if backups are off
 * @param retentionGrace how long a shortened retention or a clock jump waits before it applies
 */
public record BackupSettings(
    String destination,
    Duration interval,
    Duration retention,
    Duration retentionGrace,
    boolean isArchiving,
    Duration archiveInterval) {
  public static final Directive<String> DESTINATION =
      Directive.text("backup-destination", "").unless(BackupSettings::destinationError);
  public static final Directive<Duration> INTERVAL =
      Directive.of("backup-interval", new DurationType(false), Duration.ofDays(1));
  public static final Directive<RetentionPeriod> RETENTION =
      Directive.of(
          "backup-retention", new RetentionType(), new RetentionPeriod(Duration.ofDays(7), false));
  public static final Directive<Duration> RETENTION_GRACE =
      Directive.of("backup-retention-grace", new DurationType(false), Duration.ofDays(1));
  public static final Directive<Boolean> ARCHIVE = Directive.yesNo("backup-archive", false);
  public static final Directive<Duration> ARCHIVE_INTERVAL =
      Directive.of("backup-archive-interval", new DurationType(false), Duration.ofSeconds(2))
          .unless(time ->
              time.compareTo(Archiver.MAX_UPLOAD_INTERVAL) > 0 ? "must be at most 1m" : null);

  public static final Directive<Duration> STANDBY_DELAY =
      Directive.of("backup-standby-delay", new DurationType(true), Duration.ZERO);

  /**
   * The directives in the order in which changes are published, so that a new retention never
   * applies to the old destination.
   */
  public static final List<Directive<?>> DIRECTIVES =
      List.of(
          DESTINATION,
          INTERVAL,
          RETENTION,
          RETENTION_GRACE,
          ARCHIVE,
          ARCHIVE_INTERVAL,
          STANDBY_DELAY);

  public static BackupSettings of(ConfigSet config) {
    return new BackupSettings(
        config.get(DESTINATION),
        config.get(INTERVAL),
        config.get(RETENTION).length(),
        config.get(RETENTION_GRACE),
        config.get(ARCHIVE),
        config.get(ARCHIVE_INTERVAL));
  }

  public boolean isEnabled() {
    return !destination.isEmpty();
  }

  /** Formats a duration as {@code CONFIG GET} does. */
  public static String format(Duration duration) {
    return new DurationType(false).format(duration).getFirst();
  }

  public static String destinationError(String destination) {
    if (!destination.matches("[ -~]{0,512}")) {
      return "must be at most 512 printable ASCII characters";
    }
    if (!destination.isEmpty()
        && !new File(destination).isAbsolute()
        && !destination.startsWith(S3Storage.SCHEME)) {
      return "must be an absolute directory, s3://BUCKET/PREFIX, or empty";
    }
    try {
      BackupStorage.at(destination);
      return null;
    } catch (IllegalArgumentException e) {
      return e.getMessage();
    }
  }

  /**
   * The value of {@code backup-retention}.
   *
   * @param isUnitMissing whether it has no unit and is under an hour, which is probably a mistake
   */
  public record RetentionPeriod(Duration length, boolean isUnitMissing) {}

  /** Does not add a missing unit, so that every sentinel that receives the value can warn. */
  private record RetentionType() implements DirectiveType<RetentionPeriod> {
    @Override
    public RetentionPeriod parse(List<String> arguments, RetentionPeriod current)
        throws InvalidValueException {
      Duration length = new DurationType(false).parse(arguments, Duration.ZERO);
      return new RetentionPeriod(
          length, length.toHours() == 0 && arguments.getFirst().matches("[0-9]+"));
    }

    @Override
    public List<String> format(RetentionPeriod value) {
      return List.of(
          value.isUnitMissing()
              ? Long.toString(value.length().toSeconds())
              : BackupSettings.format(value.length()));
    }
  }

  /** A number with an optional unit; without one it is in seconds. */
  private record DurationType(boolean mayBeZero) implements DirectiveType<Duration> {
    private static final Pattern FORMAT = Pattern.compile("([1-9][0-9]{0,8})([dhms]?)");
    private static final String UNITS = "dhms";
    private static final long[] UNIT_SECONDS = {86_400, 3_600, 60, 1};

    @Override
    public Duration parse(List<String> arguments, Duration current) throws InvalidValueException {
      if (mayBeZero && arguments.getFirst().matches("0[dhms]?")) {
        return Duration.ZERO;
      }
      Matcher parts = FORMAT.matcher(arguments.getFirst().toLowerCase(Locale.ROOT));
      if (!parts.matches()) {
        throw new InvalidValueException("must be a positive duration, such as 90s, 15m, 6h or 7d");
      }
      long unit = parts.group(2).isEmpty() ? 1 : UNIT_SECONDS[UNITS.indexOf(parts.group(2))];
      return Duration.ofSeconds(Long.parseLong(parts.group(1)) * unit);
    }

    @Override
    public List<String> format(Duration value) {
      int unit = 0;
      while (value.toSeconds() % UNIT_SECONDS[unit] != 0) {
        unit++;
      }
      return List.of(
          value.isZero()
              ? "0"
              : value.toSeconds() / UNIT_SECONDS[unit] + UNITS.substring(unit, unit + 1));
    }
  }
}
