/**
 * Startup and shutdown of the processes that host shard copies. Start with {@link
 * io.vedette.node.process.ServerProcess} for a standalone server, or with {@link
 * io.vedette.node.process.NodeProcess} and {@link io.vedette.node.process.NodeActor} for a cluster
 * node. Both start their copies through {@link io.vedette.node.process.ShardCopyLauncher} and stop
 * through {@link io.vedette.node.process.GracefulShutdown}.
 */
package io.vedette.node.process;
