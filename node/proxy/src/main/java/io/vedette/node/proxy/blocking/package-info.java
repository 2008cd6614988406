/**
 * Blocking commands whose keys are on several shards, such as BLPOP and XREAD. Start with {@code
 * MultiShardWaits}, the entry point. {@code MultiShardPop} and {@code MultiShardRead} are the state
 * machines; {@code PopRequester} and {@code ReadRequester} connect them to the client and the
 * upstream connections.
 */
package io.vedette.node.proxy.blocking;
