/**
 * Reads the append-only file as a replication backlog, so that a replica can do a partial resync
 * when the in-memory backlog is too short. Start with {@link
 * io.vedette.node.subsystem.aof.backlog.AofBacklogReader}; {@link
 * io.vedette.node.subsystem.aof.backlog.BacklogActor} runs it off the shard's thread.
 */
package io.vedette.node.subsystem.aof.backlog;
