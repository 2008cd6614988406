/**
 * Scatter-gather execution of commands that involve several shards. Start with {@link
 * io.vedette.node.proxy.gather.Scatter}, which sends a request to each shard. A {@link
 * io.vedette.node.proxy.gather.Gather} merges the replies. The package does no I/O.
 */
package io.vedette.node.proxy.gather;
