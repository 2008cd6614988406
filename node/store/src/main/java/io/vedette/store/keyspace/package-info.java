/**
 * The in-memory data of one shard copy: entries, hash tables, expiry, eviction, scans, snapshots
 * and watched keys.
 *
 * <p>Start with {@link io.vedette.store.keyspace.Keyspace}, which holds the numbered {@link
 * io.vedette.store.keyspace.Database}s. A database stores its entries in an extendible hash table,
 * {@code EntryTable}. Long operations work on one segment of the table at a time, so that they do
 * not stall the shard: growth splits one segment, active expiry visits one, and a snapshot
 * serializes one.
 *
 * <p>The package does no I/O and is confined to one thread. The caller supplies the time,
 * randomness and hash seeds.
 */
package io.vedette.store.keyspace;
