/**
 * Commands that work on keys of any type: existence, expiry, renaming, databases and iteration.
 * Start with {@code KeyCommands}.
 *
 * <p>Replies, error texts and edge cases follow Redis 7.2.
 */
package io.vedette.store.keys;
