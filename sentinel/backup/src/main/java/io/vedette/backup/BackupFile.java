package io.vedette.backup;

/**
 * The RDB file of one shard in a backup.
 *
 * @param name file name in the backup directory
 * @param shard name of the shard; {@link #NONE} for a standalone server
 * @param slots the shard's slot ranges; {@link #NONE} for a standalone server or a shard without
 *     slots
 * @param bytes file size
 * @param sha256 64 lower-case hexadecimal digits
 * @param replicationId replication ID of the snapshot
 * @param streamOffset replication offset of the snapshot
 * @param isImporting whether the shard was receiving slots, so that its stream cannot be replayed
 *     on top of this file
 */
public record BackupFile(
    String name,
    String shard,
    String slots,
    long bytes,
    String sha256,
    String replicationId,
    long streamOffset,
    boolean isImporting) {
  /** The placeholder for a missing shard name or slot range. */
  public static final String NONE = "-";
}
