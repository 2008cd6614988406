package io.vedette.backup.archive.catalog;

/** The state of a shard after {@code offset} bytes of the history with this replication ID. */
public record StreamPosition(String history, long offset) {}
