package io.vedette.http.dashboard;

import java.util.List;

/**
 * Describes the user who views the dashboard, and that user's permissions.
 *
 * @param at the name of the process that serves the dashboard
 * @param user the name of the logged-in user; empty if there is none
 * @param mayHandOver whether the user may run {@code SENTINEL FAILOVER}
 * @param maySeeCommands whether the user may run {@code SLOWLOG GET}, which reveals keys and values
 */
public record DashboardViewer(String at, String user, boolean mayHandOver, boolean maySeeCommands) {
  private static final String YES = "yes";
  private static final int FIELDS = 4;

  /** Encodes the viewer for a query to another process. */
  String text() {
    return String.join("\n", at, user, mayHandOver ? YES : "", maySeeCommands ? YES : "");
  }

  /** Parses the result of {@link #text}, ignoring fields that later releases append. */
  static DashboardViewer of(String text) {
    List<String> fields = List.of(text.split("\n", -1));
    if (fields.size() < FIELDS) {
      throw new IllegalArgumentException("invalid dashboard viewer: " + text);
    }
    return new DashboardViewer(
        fields.get(0), fields.get(1), fields.get(2).equals(YES), fields.get(3).equals(YES));
  }
}
