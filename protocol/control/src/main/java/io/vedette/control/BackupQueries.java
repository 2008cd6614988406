package io.vedette.control;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The queries about scheduled backups that sentinels answer. Sentinels own these settings. */
public final class BackupQueries {
  public static final List<String> SETTINGS =
      List.of(
          "backup-destination",
          "backup-interval",
          "backup-retention",
          "backup-retention-grace",
          "backup-archive",
          "backup-archive-interval",
          "backup-standby-delay");

  /** Takes patterns, and returns a {@code name value} line for each matching setting. */
  public static final String GET = "backup-config-get";

  /** Takes names and values, and returns {@code OK} or an error reply. */
  public static final String SET = "backup-config-set";

  /** Takes a name, removes its database-wide value, and returns {@code OK}. */
  public static final String UNSET = "backup-config-unset";

  /** Returns the status of the backup job as one sentinel sees it. */
  public static final String STATUS = "backup-status";

  /** Passes the arguments of {@code SENTINEL STANDBY} to the sentinel that runs the backup job. */
  public static final String SITE_REQUEST = "site-request";

  /**
   * The error for a user with limited permissions. All permissions are required because the backup
   * destination receives all data and password hashes, and sentinels write files to it.
   */
  public static final String NO_PERMISSION =
      "NOPERM changing the backup-* settings requires a user with all permissions";

  private BackupQueries() {}

  /** Whether a name or pattern in CONFIG refers to these settings. */
  public static boolean isSetting(String name) {
    return name.toLowerCase(Locale.ROOT).startsWith("backup-");
  }

  /**
   * Returns the settings without the backup settings. A restored database must not inherit the
   * backup destination.
   */
  public static Map<String, String> withoutSettings(Map<String, String> settings) {
    Map<String, String> others = new TreeMap<>(settings);
    others.keySet().removeIf(BackupQueries::isSetting);
    return others;
  }

  public static String encode(List<String> arguments) {
    return arguments.stream()
        .map(argument -> URLEncoder.encode(argument, StandardCharsets.UTF_8))
        .collect(Collectors.joining(" "));
  }

  public static List<String> decode(String text) {
    return List.of(text.split(" ", -1)).stream()
        .map(argument -> URLDecoder.decode(argument, StandardCharsets.UTF_8))
        .toList();
  }
}
