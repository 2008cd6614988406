/**
 * Loads a shard copy's RDB or append-only file at startup. Loading runs on a separate thread while
 * the port is already open, and clients get a LOADING error. Corrupt data is never served: the load
 * fails with the file name and position.
 *
 * <p>Start with {@link io.vedette.node.subsystem.recovery.RecoverySubsystem}. {@link
 * io.vedette.node.subsystem.recovery.LoadRequest} describes a load, {@link
 * io.vedette.node.subsystem.recovery.LoaderActor} performs it, {@link
 * io.vedette.node.subsystem.recovery.LoadingState} tracks it on the shard's thread, and {@link
 * io.vedette.node.engine.RecoveredState} is the result.
 */
package io.vedette.node.subsystem.recovery;
