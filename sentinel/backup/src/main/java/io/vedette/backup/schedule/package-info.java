/**
 * Scheduled backups. {@link io.vedette.backup.schedule.RetentionPlan} and {@link
 * io.vedette.backup.schedule.RunnerChoice} make the decisions, and {@link
 * io.vedette.backup.schedule.BackupJob} carries them out.
 */
package io.vedette.backup.schedule;
