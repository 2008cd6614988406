/**
 * The string commands, implemented as functions of an {@link io.vedette.store.command.Execution}.
 * Start with {@code StringCommands}.
 *
 * <p>Replies, error texts and edge cases follow Redis 7.2.
 */
package io.vedette.store.type.string;
