package io.vedette.backup.schedule;

import io.vedette.backup.storage.BackupStorage;
import io.vedette.backup.storage.S3Storage;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.config.DirectiveType;
import io.vedette.runtime.config.InvalidValueException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The settings of scheduled backups.
 *
 * @param destination an absolute directory or an S3 URL; empty if backups are off
 */
public record BackupSettings(
    String destination, Duration interval, Duration retention, boolean isArchiving) {
  public static final Directive<String> DESTINATION =
      Directive.text("backup-destination", "").unless(BackupSettings::destinationError);
  public static final Directive<Duration> INTERVAL =
      Directive.of("backup-interval", new DurationType(), Duration.ofDays(1));
  public static final Directive<Duration> RETENTION =
      Directive.of("backup-retention", new DurationType(), Duration.ofDays(7));
  public static final Directive<Boolean> ARCHIVE = Directive.yesNo("backup-archive", false);

  /** In the order of publication, so that a new retention never applies to the old destination. */
  public static final List<Directive<?>> DIRECTIVES =
      List.of(DESTINATION, INTERVAL, RETENTION, ARCHIVE);

  public static BackupSettings of(ConfigSet config) {
    return new BackupSettings(
        config.get(DESTINATION), config.get(INTERVAL), config.get(RETENTION), config.get(ARCHIVE));
  }

  public boolean isEnabled() {
    return !destination.isEmpty();
  }

  private static String destinationError(String destination) {
    if (!destination.matches("[ -~]{0,512}")) {
      return "must be at most 512 printable ASCII characters";
    }
    if (!destination.isEmpty()
        && !destination.startsWith("/")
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

  /** A positive number with an optional unit; without one it is in seconds. */
  private static final class DurationType implements DirectiveType<Duration> {
    private static final Pattern FORMAT = Pattern.compile("([1-9][0-9]{0,8})([dhms]?)");
    private static final String UNITS = "dhms";
    private static final long[] UNIT_SECONDS = {86_400, 3_600, 60, 1};

    @Override
    public Duration parse(List<String> arguments, Duration current) throws InvalidValueException {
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
      return List.of(value.toSeconds() / UNIT_SECONDS[unit] + UNITS.substring(unit, unit + 1));
    }
  }
}
