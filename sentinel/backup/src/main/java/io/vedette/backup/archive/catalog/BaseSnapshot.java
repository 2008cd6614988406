package io.vedette.backup.archive.catalog;

/**
 * An RDB file on which a shard's stream can be replayed.
 *
 * @param directory the backup that contains the file, relative to the destination
 * @param startMs when that backup started, shortly before the snapshot
 */
public record BaseSnapshot(String directory, String file, long startMs, StreamPosition position) {}
