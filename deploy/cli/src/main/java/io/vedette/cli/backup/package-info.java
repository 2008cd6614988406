/**
 * Creates and verifies backups. A backup has one RDB file per shard, fetched over the replication
 * protocol, and a manifest with SHA-256 checksums. Start with {@link io.vedette.cli.backup.Backup}.
 */
package io.vedette.cli.backup;
