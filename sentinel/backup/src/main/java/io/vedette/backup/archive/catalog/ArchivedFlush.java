package io.vedette.backup.archive.catalog;

/** A FLUSHALL or FLUSHDB in a shard's stream, with the position after it. */
public record ArchivedFlush(String command, String shard, StreamPosition position) {}
