package io.vedette.backup.archive.catalog;

/**
 * A range of a history's stream that the segments in one directory cover without a gap. The catalog
 * keeps runs instead of segments, because a shard writes tens of thousands of segments per day.
 *
 * @param to the offset after the last byte
 */
public record StreamRun(String directory, String history, long from, long to) {}
