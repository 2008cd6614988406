/**
 * Master-replica replication with Redis's PSYNC protocol. Start with {@link
 * io.vedette.node.subsystem.replication.ReplicationMessage} and {@link
 * io.vedette.node.subsystem.replication.ReplicaLinkMessage}, which describe the protocol between
 * the actors. {@link io.vedette.node.subsystem.replication.Replication} holds a shard copy's role
 * and is the interface to the rest of the copy.
 *
 * <p>On the master, {@link io.vedette.node.subsystem.replication.PsyncDecision} chooses between
 * partial and full resync, {@code SnapshotTransfer} sends one snapshot to all waiting replicas,
 * {@link io.vedette.node.subsystem.replication.ReplicaProgress} tracks each replica, and {@code
 * AckWaiters} implements WAIT. The {@link io.vedette.node.subsystem.replication.ReplicaLink} actor
 * owns the connection to one replica.
 *
 * <p>On the replica, {@code ReplicaRole} is the state machine, {@link
 * io.vedette.node.subsystem.replication.MasterHandshake} performs the handshake, and {@link
 * io.vedette.node.subsystem.replication.StreamApplier} applies the stream. The {@link
 * io.vedette.node.subsystem.replication.MasterLink} actor owns the connection.
 *
 * <p>Apart from the two link actors and their adapters, the classes do no I/O and receive time and
 * randomness as arguments.
 */
package io.vedette.node.subsystem.replication;
