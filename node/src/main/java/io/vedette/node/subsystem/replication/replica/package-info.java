/**
 * The replica's side of replication. {@code ReplicaRole} is its state machine, {@code
 * MasterHandshake} performs the handshake, and {@code StreamApplier} applies the stream. The {@code
 * MasterLink} actor owns the connection.
 */
package io.vedette.node.subsystem.replication.replica;
