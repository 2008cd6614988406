package io.vedette.backup.schedule;

import io.vedette.runtime.json.Document;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The state of scheduled backups, as the {@code backup_*} fields of a sentinel's INFO report it.
 *
 * @param destination empty if backups are off
 * @param sentinel the name of the sentinel that runs the job; empty if none does
 * @param ageSeconds the age of the last good backup; -1 if there is none or it is unknown
 * @param archive whether the replication streams are archived
 * @param archiveLagMs the age of the newest restorable point; -1 if there is none
 * @param retentionNotice what the end of a grace period deletes; empty outside a grace period
 * @param error why the last attempt failed; empty after a success
 */
public record BackupStatus(
    String destination,
    String sentinel,
    long intervalSeconds,
    long ageSeconds,
    boolean archive,
    long archiveLagMs,
    long archiveGaps,
    String retentionNotice,
    String error)
    implements Document {
  public static final BackupStatus OFF = new BackupStatus("", "", 0, -1, false, -1, 0, "", "");

  private static final int MAX_ERROR_CHARS = 1_000;

  public BackupStatus {
    // The text may come from a server, and must fit on one line of INFO.
    error =
        error.substring(0, Math.min(error.length(), MAX_ERROR_CHARS)).replaceAll("\\p{Cntrl}", " ");
  }

  /** Returns the status while no sentinel runs the job. */
  public static BackupStatus withoutRunner(BackupSettings settings, String error) {
    return new BackupStatus(
        settings.destination(),
        "",
        settings.interval().toSeconds(),
        -1,
        settings.isArchiving(),
        -1,
        0,
        "",
        error);
  }

  /** Returns the status while the settings cannot be applied. */
  public static BackupStatus failed(String destination, String error) {
    return new BackupStatus(destination, "", 0, -1, false, -1, 0, "", error);
  }

  /** Reads {@code name:value} lines. Text without the fields, such as an error, means off. */
  public static BackupStatus parse(String info) {
    Map<String, String> fields = new HashMap<>();
    OFF.infoFields().forEach((name, value) -> fields.put(name, value.toString()));
    info.lines()
        .map(line -> line.split(":", 2))
        .filter(pair -> pair.length == 2)
        .forEach(pair -> fields.put(pair[0], pair[1]));
    return new BackupStatus(
        fields.get("backup_destination"),
        fields.get("backup_sentinel"),
        Long.parseLong(fields.get("backup_interval_seconds")),
        Long.parseLong(fields.get("backup_age_seconds")),
        fields.get("backup_archive").equals("1"),
        Long.parseLong(fields.get("backup_archive_lag_ms")),
        Long.parseLong(fields.get("backup_archive_gaps")),
        fields.get("backup_retention_notice"),
        fields.get("backup_error"));
  }

  BackupStatus withArchiveGaps(long gaps) {
    return new BackupStatus(
        destination,
        sentinel,
        intervalSeconds,
        ageSeconds,
        archive,
        archiveLagMs,
        gaps,
        retentionNotice,
        error);
  }

  public boolean isEnabled() {
    return !destination.isEmpty();
  }

  /** Returns the fields for INFO. */
  public Map<String, Object> infoFields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("backup_destination", destination);
    fields.put("backup_sentinel", sentinel);
    fields.put("backup_interval_seconds", intervalSeconds);
    fields.put("backup_age_seconds", ageSeconds);
    fields.put("backup_archive", archive ? 1 : 0);
    fields.put("backup_archive_lag_ms", archiveLagMs);
    fields.put("backup_archive_gaps", archiveGaps);
    fields.put("backup_retention_notice", retentionNotice);
    fields.put("backup_error", error);
    return fields;
  }

  /** Returns a human-readable description, without the error. */
  public String summary() {
    if (!isEnabled()) {
      return "off";
    }
    List<String> parts = new ArrayList<>();
    parts.add(destination + (sentinel.isEmpty() ? "" : " by " + sentinel));
    parts.add(
        ageSeconds < 0 ? "no good backup known" : "last good backup " + span(ageSeconds) + " ago");
    if (archive) {
      String withoutLag = sentinel.isEmpty() ? "archive lag unknown" : "nothing archived yet";
      parts.add(archiveLagMs < 0 ? withoutLag : "archive lag " + span(archiveLagMs / 1000));
      parts.add(archiveGaps + (archiveGaps == 1 ? " gap" : " gaps"));
    }
    return String.join(", ", parts) + (retentionNotice.isEmpty() ? "" : "; " + retentionNotice);
  }

  static String span(long seconds) {
    if (seconds < 120) {
      return seconds + " s";
    }
    return seconds < 7_200 ? seconds / 60 + " min" : seconds / 3_600 + " h";
  }
}
