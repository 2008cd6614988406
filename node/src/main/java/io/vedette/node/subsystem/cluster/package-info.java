/**
 * Support for Redis Cluster clients ({@code cluster-clients yes}): presents each shard copy as a
 * Redis Cluster node. Start with {@link io.vedette.node.subsystem.cluster.ClusterSubsystem}. {@code
 * ClusterCommands} implements the commands, and {@code ClusterMap} translates the topology.
 */
package io.vedette.node.subsystem.cluster;
