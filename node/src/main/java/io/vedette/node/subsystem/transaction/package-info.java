/**
 * Cross-shard transactions: two-phase locking, and two-phase commit with presumed abort, between
 * shard masters.
 *
 * <p>A proxy sends the commands to one master, the coordinator, which runs each script once and
 * sends each command to the shard of its keys. Start with {@code message.PeerMessage}, which
 * describes the protocol, and the state machines {@code TransactionCoordinator} and {@code
 * TransactionParticipant}.
 *
 * <p>{@link io.vedette.node.subsystem.transaction.isolation.KeyIsolation} keeps ordinary commands
 * away from locked keys. The engine calls it through {@link
 * io.vedette.node.engine.TransactionHooks}.
 */
package io.vedette.node.subsystem.transaction;
