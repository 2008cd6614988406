/**
 * Client networking of a shard copy. {@link io.vedette.node.engine.socket.ShardPort} accepts
 * connections, and {@code ClientConnection} parses requests and writes replies.
 */
package io.vedette.node.engine.socket;
