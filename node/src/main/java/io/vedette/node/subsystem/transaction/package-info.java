/**
 * Cross-shard transactions: two-phase commit with presumed abort between shard masters.
 *
 * <p>A proxy sends the commands to one master, the {@code RunningTransactions}. Every other shard
 * with keys of the transaction is a {@code TransactionParticipant}. Start with {@code PeerMessage},
 * which describes the protocol, and the state machine {@code TransactionCoordinator}.
 *
 * <p>{@link io.vedette.node.subsystem.transaction.KeyIsolation} keeps ordinary commands away from
 * locked keys. The engine calls it through {@link io.vedette.node.engine.TransactionHooks}.
 */
package io.vedette.node.subsystem.transaction;
