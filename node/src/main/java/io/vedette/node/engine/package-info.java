/**
 * The command execution engine of a shard copy. It runs clients' commands against the keyspace,
 * appends writes to the replication stream and sends the replies, all on one thread.
 *
 * <p>Start with {@link io.vedette.node.engine.ShardMessageHandler}, which receives every message,
 * and follow a command through {@link io.vedette.node.engine.ShardCore}, {@link
 * io.vedette.node.engine.CommandPreconditions} and {@link io.vedette.node.engine.CommandInvoker}.
 * {@link io.vedette.node.engine.HeldReplies} delays replies until their writes are durable or
 * confirmed.
 *
 * <p>Every other feature is a {@link io.vedette.node.engine.Subsystem}, which the engine knows only
 * through interfaces. Subsystems share a {@link io.vedette.node.engine.ShardCopyContext}.
 */
package io.vedette.node.engine;
