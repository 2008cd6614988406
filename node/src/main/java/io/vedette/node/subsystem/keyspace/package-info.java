/**
 * Creates and configures the keyspace of a shard copy and registers the commands of all data types.
 * Start with {@link io.vedette.node.subsystem.keyspace.KeyspaceSubsystem}.
 */
package io.vedette.node.subsystem.keyspace;
