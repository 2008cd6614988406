/**
 * The RESP proxy, which presents a sharded database to clients as a single Redis server. The
 * clients of an event loop share pipelined upstream connections: normally one per shard master and
 * RESP version. The state of an event loop is confined to its thread.
 *
 * <p>This package holds the process, and only it and {@code socket} do I/O. A command passes
 * through {@code socket}, {@code routing}, {@code client} (sessions) and {@code upstream}. Commands
 * for several shards use {@code gather}, {@code blocking} or {@code transaction}.
 */
package io.vedette.node.proxy;
