/**
 * The state of cross-shard transactions (two-phase commit) that is part of a shard's data. {@code
 * LockTable} holds the locks, {@code LockQueue} orders the requests that wait for them, and {@code
 * CommitRecords} holds the coordinator's decisions. {@code TransactionRecords} encodes locks and
 * commit records for the replication stream and for snapshots.
 */
package io.vedette.store.transaction;
