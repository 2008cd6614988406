/**
 * The RESP proxy, which presents a sharded database to clients as a single Redis server. The
 * clients of an event loop share pipelined upstream connections: normally one per shard master and
 * RESP version.
 *
 * <p>This package holds the process, the sockets and command routing. {@link
 * io.vedette.node.proxy.ProxyGuardian} starts the process, and {@link
 * io.vedette.node.proxy.ProxyPort} creates one {@link io.vedette.node.proxy.ProxyLoop} per event
 * loop. The state of an event loop is confined to its thread. To follow a command, start at {@link
 * io.vedette.node.proxy.ProxyConnection} (the client's socket), continue with {@link
 * io.vedette.node.proxy.CommandRouter}, and end at {@link
 * io.vedette.node.proxy.UpstreamChannelHandler} (the socket to a shard).
 *
 * <p>The subpackages do no I/O. {@code gather} (scatter-gather commands), {@code blocking}
 * (blocking commands on several shards) and {@code transaction} (cross-shard transactions) depend
 * on {@code client} (client sessions), which depends on {@code upstream} (connections to the
 * shards).
 */
package io.vedette.node.proxy;
