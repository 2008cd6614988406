/**
 * Decides which command runs next, also during a long script. {@code ShardMessageHandler} receives
 * every message, and {@code ShardCore} is the command loop.
 */
package io.vedette.node.engine.dispatch;
