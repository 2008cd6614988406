/**
 * Bookkeeping for clients in blocking commands such as BLPOP: the order in which they are served,
 * and their timeouts. Start with {@link io.vedette.node.engine.blocking.BlockedClients}. {@link
 * io.vedette.node.engine.execution.BlockedClientHandler} in the engine executes their commands and
 * replies.
 */
package io.vedette.node.engine.blocking;
