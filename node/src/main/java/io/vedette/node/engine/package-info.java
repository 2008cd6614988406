/**
 * The command execution engine of a shard copy, which runs on one thread. A command passes through
 * the subpackages in this order:
 *
 * <ol>
 *   <li>{@code socket} parses it.
 *   <li>{@code client} queues it.
 *   <li>{@code dispatch} decides when it runs.
 *   <li>{@code admission} checks whether it may run.
 *   <li>{@code execution} calls its handler; {@code blocking} tracks it if it waits for keys.
 *   <li>{@code propagation} appends its writes to the replication stream.
 *   <li>{@code reply} holds its reply until the writes are durable or confirmed.
 * </ol>
 *
 * <p>Every other feature is a {@link io.vedette.node.engine.Subsystem}. This package defines the
 * lifecycle of subsystems and the {@link io.vedette.node.engine.ShardCopyContext} that they share.
 */
package io.vedette.node.engine;
