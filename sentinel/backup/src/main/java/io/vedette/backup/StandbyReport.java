package io.vedette.backup;

import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A standby's periodic report to the primary. Like a {@link SiteRecord}, it is the name of an empty
 * file.
 */
public record StandbyReport(long siteId, long timeMs, long lagMs) {
  private static final Pattern NAME =
      Pattern.compile("report-(\\p{XDigit}{1,16})-(\\d{1,18})-(\\d{1,18})");

  static Optional<StandbyReport> parse(String name) {
    Matcher parts = NAME.matcher(name);
    return parts.matches()
        ? Optional.of(
            new StandbyReport(
                HexFormat.fromHexDigitsToLong(parts.group(1)),
                Long.parseLong(parts.group(2)),
                Long.parseLong(parts.group(3))))
        : Optional.empty();
  }

  public String path() {
    return SiteRecord.DIRECTORY + "report-" + Long.toHexString(siteId) + "-" + timeMs + "-" + lagMs;
  }
}
