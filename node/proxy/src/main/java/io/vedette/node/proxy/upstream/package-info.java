/**
 * The proxy's connections to the shards. The commands of many clients share an ordered pipeline to
 * each master, and are buffered, retried or rerouted during failover and slot migration. Start with
 * {@code UpstreamConnection}.
 *
 * <p>The classes do no I/O and are confined to one event loop, which they see through {@code
 * UpstreamContext}. Each subpackage sees only a part of that interface.
 */
package io.vedette.node.proxy.upstream;
