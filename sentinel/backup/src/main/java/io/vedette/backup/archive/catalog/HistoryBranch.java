package io.vedette.backup.archive.catalog;

/**
 * Records that a shard's master changed its replication ID, as after a failover or a restart.
 *
 * @param timeMs the time of a cut that showed the new history
 * @param sharedBytes the offset up to which both histories have the same bytes
 * @param term the term of the site that recorded the branch
 */
public record HistoryBranch(long timeMs, String from, String to, long sharedBytes, long term) {}
