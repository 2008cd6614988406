package io.vedette.protocol.topology;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The state of standby replication, as the {@code site_*} fields of a sentinel's INFO report it.
 *
 * @param cutMs the time up to which a standby has applied the primary's writes; 0 if unknown
 * @param lagMs the age of {@code cutMs}; -1 if unknown
 * @param archiveMs the time of the archive's newest cut when a standby last read it; 0 if unknown
 * @param appliedBytes what the reporting sentinel has passed from the archive to the masters
 * @param error why the site makes no progress; empty if it does
 */
public record SiteStatus(
    SiteRole role,
    long term,
    long cutMs,
    long lagMs,
    long archiveMs,
    long delaySeconds,
    long appliedBytes,
    String error,
    SiteHealth health) {
  /** The status of a primary that has never had another role. */
  public static final SiteStatus NONE = failed("");

  private static final int MAX_ERROR_CHARS = 1_000;

  /** Longer than a failover delays the archive. */
  private static final long MAX_ARCHIVE_AGE_MS = 15_000;

  public SiteStatus {
    // The text may come from a server, and must fit on one line of INFO.
    error =
        error.substring(0, Math.min(error.length(), MAX_ERROR_CHARS)).replaceAll("\\p{Cntrl}", " ");
  }

  public static SiteStatus failed(String error) {
    return new SiteStatus(SiteRole.PRIMARY, 0, 0, -1, 0, 0, 0, error, SiteHealth.UNKNOWN);
  }

  /** Returns this status with the current role and lag, which change while a round is running. */
  public SiteStatus at(SiteState site, long nowMs) {
    long appliedMs = site.role().isArchiving() ? 0 : cutMs;
    long ageMs = appliedMs == 0 ? -1 : Math.max(0, nowMs - appliedMs);
    return new SiteStatus(
        site.role(),
        site.term(),
        appliedMs,
        ageMs,
        archiveMs,
        delaySeconds,
        appliedBytes,
        error,
        site.role().isFollowing()
            ? health
            : SiteHealth.ofPrimary(
                health.writableTerm(), health.standbys(), health.silentStandbys()));
  }

  /** Reads {@code name:value} lines. Text without the fields, such as an error, means a primary. */
  public static SiteStatus parse(String info) {
    Map<String, String> fields = new HashMap<>();
    NONE.fields().forEach((name, value) -> fields.put(name, value.toString()));
    info.lines()
        .map(line -> line.split(":", 2))
        .filter(pair -> pair.length == 2)
        .forEach(pair -> fields.put(pair[0], pair[1]));
    return new SiteStatus(
        SiteRole.parse(fields.get("site_role")),
        Long.parseLong(fields.get("site_term")),
        Long.parseLong(fields.get("site_cut_ms")),
        Long.parseLong(fields.get("site_lag_ms")),
        Long.parseLong(fields.get("site_archive_ms")),
        Long.parseLong(fields.get("site_delay_seconds")),
        Long.parseLong(fields.get("site_applied_bytes")),
        fields.get("site_error"),
        SiteHealth.parse(fields));
  }

  /** Returns the fields for INFO. */
  public Map<String, Object> fields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("site_role", role.text());
    fields.put("site_term", term);
    fields.put("site_cut_ms", cutMs);
    fields.put("site_lag_ms", lagMs);
    fields.put("site_archive_ms", archiveMs);
    fields.put("site_delay_seconds", delaySeconds);
    fields.put("site_applied_bytes", appliedBytes);
    fields.put("site_error", error);
    fields.putAll(health.fields());
    return fields;
  }

  /** Whether a change to this role is complete. A primary's masters must have learned of it. */
  public boolean hasReached(SiteRole goal) {
    return role == goal && (goal != SiteRole.PRIMARY || health.writableTerm() >= term);
  }

  /** Whether the cluster has ever been involved in a change of roles, or is a standby. */
  public boolean isInUse() {
    return role != SiteRole.PRIMARY || term > 0;
  }

  /** Returns a human-readable description, without the error. */
  public String summary() {
    List<String> parts = new ArrayList<>(List.of(role.text()));
    if (role == SiteRole.SYNCING) {
      parts.add(String.format(Locale.ROOT, "%.1f MB applied", appliedBytes / (double) (1 << 20)));
    }
    if (role.isFollowing()) {
      parts.add(lagMs < 0 ? "lag unknown" : String.format(Locale.ROOT, "lag %.1f s", lagMs / 1e3));
    }
    if (role.isFollowing() && delaySeconds > 0) {
      parts.add("delay " + delaySeconds + " s");
    }
    parts.add("term " + term);
    boolean isArchiveStale =
        role == SiteRole.STANDBY
            && cutMs >= archiveMs
            && lagMs > MAX_ARCHIVE_AGE_MS
            && error.isEmpty();
    return String.join(", ", parts)
        + (isArchiveStale ? "; the archive has nothing newer, so check the primary" : "");
  }
}
