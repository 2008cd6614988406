package io.vedette.http.dashboard;

/**
 * Describes the user who views the dashboard, and that user's permissions.
 *
 * @param at the name of the process that serves the dashboard
 * @param user the name of the logged-in user; empty if there is none
 * @param mayHandOver whether the user may run {@code SENTINEL FAILOVER}
 * @param maySeeCommands whether the user may run {@code SLOWLOG GET}, which reveals keys and values
 * @param mayResize whether the user may run {@code SENTINEL RESHARD}
 * @param untilMs the Unix time of the newest history entries that the user wants to see
 */
public record DashboardViewer(
    String at,
    String user,
    boolean mayHandOver,
    boolean maySeeCommands,
    boolean mayResize,
    long untilMs) {
  private static final String YES = "yes";

  /** Encodes the viewer for a query to another process. */
  String text() {
    return String.join(
        "\n",
        at,
        user,
        mayHandOver ? YES : "",
        maySeeCommands ? YES : "",
        mayResize ? YES : "",
        Long.toString(untilMs));
  }

  /** Parses the result of {@link #text}. Release 0.10 sends and reads only four fields. */
  static DashboardViewer of(String text) {
    String[] fields = text.split("\n", -1);
    return new DashboardViewer(
        fields[0],
        fields[1],
        fields[2].equals(YES),
        fields[3].equals(YES),
        fields.length > 4 && fields[4].equals(YES),
        fields.length > 5 ? Long.parseLong(fields[5]) : Long.MAX_VALUE);
  }
}
