/**
 * Reads from replicas ({@code read-from}). Start with {@code SessionReads}, which keeps one
 * client's reads consistent, with one {@code ShardReads} per shard. {@code ReplicaPool} holds an
 * event loop's {@code ReplicaSet}s, which choose among the {@code ReplicaUpstream}s of a shard. No
 * class here does I/O, and all but {@code ReplicaReadStats} are confined to their event loop.
 */
package io.vedette.node.proxy.replica;
