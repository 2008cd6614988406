/** Requests that block on a shard, and continue on its next master. */
package io.vedette.node.proxy.upstream.wait;
