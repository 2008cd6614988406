/** The Pub/Sub connections to the shards, and the order of their messages. */
package io.vedette.node.proxy.upstream.subscription;
