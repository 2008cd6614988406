package io.vedette.sentinel.metrics;

import io.vedette.backup.schedule.BackupStatus;
import io.vedette.http.metrics.MetricSet;

/** Exports the status of scheduled backups. Every sentinel reports the same job. */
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
        status.isArchiving() ? 1 : 0);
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
}
