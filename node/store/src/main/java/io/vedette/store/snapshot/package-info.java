/**
 * Writes and loads RDB snapshots of a keyspace. Full resync, saving and AOF rewrite all use this
 * mechanism. A snapshot is written incrementally between command batches and does not copy the
 * data. Start with {@code KeyspaceSnapshots} for writing and {@code SnapshotLoader} for loading.
 */
package io.vedette.store.snapshot;
