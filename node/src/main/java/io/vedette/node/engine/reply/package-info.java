/**
 * Sends push messages, and delays replies until their writes are durable or confirmed. Start with
 * {@code HeldReplies}.
 */
package io.vedette.node.engine.reply;
