package io.vedette.sentinel.metrics;

import io.vedette.backup.schedule.BackupStatus;
import io.vedette.http.metrics.MetricSet;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.SiteStatus;

/** Exports the status of scheduled backups and of the site. Every sentinel reports the same job. */
public final class BackupMetrics {
  private BackupMetrics() {}

  /** Adds the metrics to {@code out} and returns it. */
  public static MetricSet collect(BackupStatus status, MetricSet out) {
    out.gauge(
        "vedette_backup_enabled", "1 if backup-destination is set", status.isEnabled() ? 1 : 0);
    out.gauge(
        "vedette_backup_interval_seconds",
        "The value of backup-interval",
        status.intervalSeconds());
    out.gauge(
        "vedette_backup_age_seconds",
        "Age of the last good backup; -1 if none is known",
        status.ageSeconds());
    out.gauge(
        "vedette_backup_failing",
        "1 if the last attempt to back up, archive or delete old backups failed",
        status.error().isEmpty() ? 0 : 1);
    out.gauge(
        "vedette_backup_retention_pending",
        "1 while a shortened backup-retention or a clock jump waits for its grace period",
        status.retentionNotice().isEmpty() ? 0 : 1);
    out.gauge(
        "vedette_backup_archive_enabled",
        "1 if the replication streams are archived",
        status.archive() ? 1 : 0);
    out.gauge(
        "vedette_backup_archive_lag_seconds",
        "Age of the newest restorable point in the archive; -1 if none is known",
        status.archiveLagMs() < 0 ? -1 : status.archiveLagMs() / 1000.0);
    out.counter(
        "vedette_backup_archive_gaps_total",
        "Gaps in the archive since this sentinel started",
        status.archiveGaps());
    return out;
  }

  /** Adds the metrics of standby replication to {@code out} and returns it. */
  public static MetricSet collect(SiteStatus status, MetricSet out) {
    SiteRole role = status.role();
    out.gauge(
        "vedette_site_standby",
        "1 if this cluster follows the archive of another site",
        role.isFollowing() || role == SiteRole.PROMOTING ? 1 : 0);
    out.gauge(
        "vedette_site_fenced",
        "1 if another site has replaced this cluster as the primary",
        role == SiteRole.FENCED ? 1 : 0);
    out.gauge(
        "vedette_site_primary_missing",
        "1 if this standby finds that no site writes the archive",
        status.health().isPrimaryMissing() ? 1 : 0);
    out.gauge(
        "vedette_site_takeover_blocked",
        "1 if this standby would refuse a switchover",
        status.health().obstacle().isEmpty() ? 0 : 1);
    out.gauge("vedette_site_term", "Promotions that this cluster knows of", status.term());
    out.gauge(
        "vedette_site_lag_seconds",
        "Age of the state that a standby holds; -1 if it is unknown",
        status.lagMs() < 0 ? -1 : status.lagMs() / 1000.0);
    out.gauge(
        "vedette_site_delay_seconds", "The value of backup-standby-delay", status.delaySeconds());
    return out;
  }
}
