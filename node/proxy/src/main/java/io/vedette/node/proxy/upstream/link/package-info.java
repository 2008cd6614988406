/** Connects to a shard copy and follows its master, whatever the connection then carries. */
package io.vedette.node.proxy.upstream.link;
