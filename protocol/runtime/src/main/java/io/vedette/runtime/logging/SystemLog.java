package io.vedette.runtime.logging;

import io.vedette.runtime.process.UnixDatagrams;
import java.time.LocalDateTime;
import java.util.Locale;

/**
 * Sends a copy of each log line to syslog, for {@code syslog-enabled}.
 *
 * @param socket the path of the syslog socket
 * @param ident {@code syslog-ident}
 * @param facility {@code syslog-facility}
 */
public record SystemLog(String socket, String ident, Facility facility, long pid) {
  /** The syslog socket on Linux. */
  public static final String SOCKET = "/dev/log";

  /** The syslog facilities that Redis supports. */
  public enum Facility {
    USER(1),
    LOCAL0(16),
    LOCAL1(17),
    LOCAL2(18),
    LOCAL3(19),
    LOCAL4(20),
    LOCAL5(21),
    LOCAL6(22),
    LOCAL7(23);

    private final int number;

    Facility(int number) {
      this.number = number;
    }
  }

  /** Maps a Redis log level marker to a syslog severity. */
  private static int severity(char sign) {
    return switch (sign) {
      case '#' -> 4;
      case '*' -> 5;
      case '-' -> 6;
      default -> 7;
    };
  }

  /** Sends a line; returns false if syslog is unavailable or busy. */
  public boolean log(LocalDateTime at, char sign, String text) {
    return UnixDatagrams.send(socket, line(at, sign, text));
  }

  String line(LocalDateTime at, char sign, String text) {
    return String.format(
        Locale.ROOT,
        "<%d>%s %2d %02d:%02d:%02d %s[%d]: %s",
        facility.number * 8 + severity(sign),
        ServerLog.month(at),
        at.getDayOfMonth(),
        at.getHour(),
        at.getMinute(),
        at.getSecond(),
        ident,
        pid,
        text);
  }
}
