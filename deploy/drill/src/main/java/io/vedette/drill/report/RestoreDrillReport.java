package io.vedette.drill.report;

import static io.vedette.drill.report.Markup.fill;
import static io.vedette.drill.report.ReportPage.section;
import static io.vedette.drill.report.ReportPage.table;

import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of a restore drill, and its text, JSON and HTML forms.
 *
 * @param recovery empty if the drill ended before the restore was complete
 */
public record RestoreDrillReport(
    int sourceShards,
    int targetShards,
    List<Backup> backups,
    Optional<Recovery> recovery,
    List<String> violations) {

  /**
   * One backup.
   *
   * @param stallMs the highest latency of a single-key write while it ran
   * @param transfers the number of transfers that committed while it ran
   */
  public record Backup(long durationMs, double stallMs, long transfers, long keys, long bytes) {}

  /** The start of the temporary cluster and the restore of the last backup into it. */
  public record Recovery(long startMs, long restoreMs, long keys) {
    long totalMs() {
      return startMs + restoreMs;
    }
  }

  public boolean hasPassed() {
    return violations.isEmpty();
  }

  private String verdict() {
    return hasPassed() ? "green" : "red";
  }

  private long longestBackupMs() {
    return backups.stream().mapToLong(Backup::durationMs).max().orElse(0);
  }

  private double longestStallMs() {
    return backups.stream().mapToDouble(Backup::stallMs).max().orElse(0);
  }

  private Map<String, String> summary() {
    Map<String, String> rows = new LinkedHashMap<>();
    if (!backups.isEmpty()) {
      Backup last = backups.getLast();
      long transfers = backups.stream().mapToLong(Backup::transfers).sum();
      rows.put(
          "backups",
          fill("%d of %d shards, during %d transfers", backups.size(), sourceShards, transfers));
      long totalMs = backups.stream().mapToLong(Backup::durationMs).sum();
      rows.put(
          "rate",
          fill("%d transfers/s during the backups", transfers * 1000 / Math.max(1, totalMs)));
      rows.put("last backup", fill("%d keys, %d bytes", last.keys(), last.bytes()));
      rows.put("longest backup time", fill("%.1f s", longestBackupMs() / 1e3));
      rows.put("longest write stall", fill("%.1f ms", longestStallMs()));
    }
    recovery.ifPresent(done -> {
      rows.put("restored", fill("%d keys into %d shards", done.keys(), targetShards));
      rows.put(
          "recovery time",
          fill(
              "%.1f s (cluster start %.1f s, restore %.1f s)",
              done.totalMs() / 1e3, done.startMs() / 1e3, done.restoreMs() / 1e3));
    });
    return rows;
  }

  public String text() {
    StringBuilder out = new StringBuilder();
    summary().forEach((name, value) -> out.append(fill("%-21s%s\n", name, value)));
    violations.forEach(violation -> out.append("FAILED: ").append(violation).append('\n'));
    String safety =
        hasPassed()
            ? "every backup was consistent, and the last one was restored completely"
            : "the drill could not show that the backups are safe";
    String time =
        recovery
            .map(done -> fill("recovery took %.1f s", done.totalMs() / 1e3))
            .orElse("no restore finished");
    return out + fill("\nverdict: %s; %s; %s\n", verdict(), safety, time);
  }

  /** Returns the report as maps and lists, for JSON. */
  public Map<String, Object> json() {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("drill", "restore");
    json.put("verdict", verdict());
    json.put("violations", violations);
    json.put("source_shards", sourceShards);
    json.put("target_shards", targetShards);
    json.put("longest_backup_ms", longestBackupMs());
    json.put("longest_write_stall_ms", longestStallMs());
    json.put("recovery_ms", recovery.map(Recovery::totalMs).orElse(null));
    json.put("restore_ms", recovery.map(Recovery::restoreMs).orElse(null));
    json.put("restored_keys", recovery.map(Recovery::keys).orElse(null));
    json.put("backups", backups.stream().map(RestoreDrillReport::json).toList());
    return json;
  }

  private static Map<String, Object> json(Backup backup) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("duration_ms", backup.durationMs());
    json.put("write_stall_ms", backup.stallMs());
    json.put("transfers", backup.transfers());
    json.put("keys", backup.keys());
    json.put("bytes", backup.bytes());
    return json;
  }

  public String html(ZonedDateTime at) {
    List<List<String>> rows = new ArrayList<>(List.of(List.of("item", "result")));
    summary().forEach((name, value) -> rows.add(List.of(name, value)));
    violations.forEach(text -> rows.add(List.of("FAILED", text)));
    return ReportPage.of(
        "Restore drill",
        hasPassed(),
        sourceShards + " shards into " + targetShards,
        at,
        section("Results", table(rows)));
  }
}
