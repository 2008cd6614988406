/**
 * The in-memory replication log: one ordered byte stream with one offset and many readers. The
 * backlog, the replicas and the append-only file all read the same bytes, so they receive the same
 * writes.
 *
 * <p>Start with {@link io.vedette.node.log.ReplicationLog}. {@link io.vedette.node.log.LogReader}
 * is a cursor into it, and {@link io.vedette.node.log.ReplicationHistory} holds the replication
 * IDs.
 */
package io.vedette.node.log;
