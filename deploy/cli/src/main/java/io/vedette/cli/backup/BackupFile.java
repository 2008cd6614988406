package io.vedette.cli.backup;

/**
 * The RDB file of one shard in a backup.
 *
 * @param name file name in the backup directory
 * @param shard name of the shard; {@code -} for a standalone server
 * @param slots {@code first-last}; {@code -} for a standalone server
 * @param bytes file size
 * @param sha256 64 lower-case hexadecimal digits
 * @param replicationId replication id of the snapshot
 * @param streamOffset replication offset of the snapshot, from which a replica can continue
 */
public record BackupFile(
    String name,
    String shard,
    String slots,
    long bytes,
    String sha256,
    String replicationId,
    long streamOffset) {}
