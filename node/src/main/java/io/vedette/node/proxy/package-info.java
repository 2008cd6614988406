/**
 * The RESP proxy for a whole database: many clients, one multiplexed pipelined connection per event
 * loop, shard master and RESP version.
 *
 * <p>Everything of one event loop is confined to it. Here are the sockets ({@link
 * io.vedette.node.proxy.ProxyLoop}, {@link io.vedette.node.proxy.ProxyConnection}, {@link
 * io.vedette.node.proxy.UpstreamChannelHandler}) and the choice of who answers a command ({@link
 * io.vedette.node.proxy.CommandRouter}). Below it, each knowing only those after it: {@code
 * gather}, {@code client} and {@code lane}, which are pure.
 */
package io.vedette.node.proxy;
