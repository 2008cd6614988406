/**
 * Creates and verifies backups. A backup has one RDB file per shard, fetched over the replication
 * protocol, and a manifest with SHA-256 checksums. Start with {@link
 * io.vedette.backup.BackupWriter} and {@link io.vedette.backup.StoredBackup}.
 */
package io.vedette.backup;
