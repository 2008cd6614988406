package io.vedette.http.dashboard;

import java.util.List;

/**
 * Who looks at the page, and where.
 *
 * @param at name of the process that serves it
 * @param user as whom somebody has logged in; empty if nobody has
 * @param mayHandOver whether that user may say SENTINEL FAILOVER
 * @param maySeeCommands whether it may say SLOWLOG GET, which shows keys and values
 */
public record DashboardViewer(String at, String user, boolean mayHandOver, boolean maySeeCommands) {
  private static final String YES = "yes";
  private static final int FIELDS = 4;

  /** For another process. */
  String text() {
    return String.join("\n", at, user, mayHandOver ? YES : "", maySeeCommands ? YES : "");
  }

  /** Reads it; what a later release adds at the end is passed over. */
  static DashboardViewer of(String text) {
    List<String> fields = List.of(text.split("\n", -1));
    if (fields.size() < FIELDS) {
      throw new IllegalArgumentException("invalid dashboard viewer: " + text);
    }
    return new DashboardViewer(
        fields.get(0), fields.get(1), fields.get(2).equals(YES), fields.get(3).equals(YES));
  }
}
