/**
 * The state of cross-shard transactions that belongs to a shard's data: locks, commit records, and
 * their format in the replication stream and in snapshots.
 */
package io.vedette.store.transaction;
