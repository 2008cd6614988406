/**
 * The master's side of replication. {@code ConnectedReplicas} tracks the replicas, {@code
 * SnapshotTransfer} sends one snapshot to all that wait for it, and {@code OffsetWaits} waits for
 * their acknowledgments. The {@code ReplicaLink} actor owns the connection to one replica.
 */
package io.vedette.node.subsystem.replication.master;
