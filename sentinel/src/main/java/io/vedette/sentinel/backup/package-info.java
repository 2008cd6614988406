/**
 * Connects scheduled backups to a sentinel: their settings, the choice of the sentinel that runs
 * them, and their status. Start with {@link io.vedette.sentinel.backup.BackupSupervisor}.
 */
package io.vedette.sentinel.backup;
