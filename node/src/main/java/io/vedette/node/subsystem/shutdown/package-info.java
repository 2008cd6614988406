/**
 * Prepares a shard copy for process exit: waits for the replicas, fsyncs and saves. Start with the
 * state machine {@link io.vedette.node.subsystem.shutdown.CopyShutdown}; {@link
 * io.vedette.node.subsystem.shutdown.ProcessCommands} implements SHUTDOWN.
 */
package io.vedette.node.subsystem.shutdown;
