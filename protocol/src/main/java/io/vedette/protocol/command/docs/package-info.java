/**
 * The data behind {@code COMMAND DOCS}: the summary, first version, complexity and arguments of
 * each command. It is loaded on first use. Start with {@link
 * io.vedette.protocol.command.docs.CommandDocs}; {@link io.vedette.protocol.command.docs.DocsReply}
 * writes the reply.
 *
 * <p>The facts and the reply format follow {@code COMMAND DOCS} of Redis 7.0.
 */
package io.vedette.protocol.command.docs;
