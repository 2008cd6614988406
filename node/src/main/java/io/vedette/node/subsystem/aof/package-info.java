/**
 * Append-only file (AOF) persistence. The file contains the replication log byte for byte, with
 * checksums between blocks; {@link io.vedette.protocol.aof} defines the format.
 *
 * <p>Start with {@link io.vedette.node.subsystem.aof.AppendOnlyFile}, which decides on the shard's
 * thread when to write and fsync. {@link io.vedette.node.subsystem.aof.AofActor} performs the I/O
 * on a separate disk thread. {@code AofLifecycle} is the state machine, {@code FsyncScheduler}
 * implements {@code appendfsync}, and {@link io.vedette.node.subsystem.aof.AofSubsystem} connects
 * the package to a shard copy.
 */
package io.vedette.node.subsystem.aof;
