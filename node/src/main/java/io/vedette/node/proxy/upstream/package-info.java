/**
 * The way to the shards: one order of commands towards the master of each, whoever they are from,
 * and what becomes of them while masters come and go.
 *
 * <p>Pure, and confined to one event loop. {@link io.vedette.node.proxy.upstream.UpstreamContext}
 * is what lanes need of it, {@link io.vedette.node.proxy.upstream.Requester} what they know of a
 * client.
 */
package io.vedette.node.proxy.upstream;
