/** Reads and builds the bytes of the requests and replies between a proxy and a shard. */
package io.vedette.node.proxy.upstream.codec;
