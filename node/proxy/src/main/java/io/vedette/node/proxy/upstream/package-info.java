/**
 * The proxy's connections to the shards. The commands of many clients share an ordered pipeline to
 * each master, and are buffered, retried or rerouted during failover and slot migration. Start with
 * {@link io.vedette.node.proxy.upstream.UpstreamConnection}; Pub/Sub uses {@link
 * io.vedette.node.proxy.upstream.SubscriptionConnection}.
 *
 * <p>The classes do no I/O and are confined to one event loop. They see the loop through {@link
 * io.vedette.node.proxy.upstream.UpstreamContext} and a client through {@link
 * io.vedette.node.proxy.upstream.Requester}.
 */
package io.vedette.node.proxy.upstream;
