/**
 * Master-replica replication with Redis's PSYNC protocol. {@code Replication} changes a shard
 * copy's role and is the interface to the rest of the copy. The subpackages {@code master} and
 * {@code replica} hold the two sides, which do not depend on each other. {@code
 * common.ReplicationMessage} describes the protocol between their actors.
 *
 * <p>Apart from the two link actors and their adapters, the classes do no I/O and receive time and
 * randomness as arguments.
 */
package io.vedette.node.subsystem.replication;
