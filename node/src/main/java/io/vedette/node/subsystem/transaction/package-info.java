/**
 * Cross-shard transactions: two-phase commit with presumed abort between shard masters.
 *
 * <p>A proxy hands the commands to one master, the {@link
 * io.vedette.node.subsystem.transaction.Coordinator}. Every other shard with keys of the
 * transaction is a {@link io.vedette.node.subsystem.transaction.Participant}. {@link
 * io.vedette.node.subsystem.transaction.PeerMessage} lists what they send each other.
 *
 * <p>{@link io.vedette.node.subsystem.transaction.KeyIsolation} keeps ordinary commands away from
 * locked keys. The engine calls it through {@link io.vedette.node.engine.TransactionHooks}.
 */
package io.vedette.node.subsystem.transaction;
