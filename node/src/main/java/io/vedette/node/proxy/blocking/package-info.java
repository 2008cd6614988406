/**
 * Commands that wait for elements of keys on several shards: {@code MultiShardPop} decides, the
 * others speak to clients and lanes for it.
 */
package io.vedette.node.proxy.blocking;
