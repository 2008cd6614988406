/**
 * DUMP and RESTORE, which serialize a single value of any type in RDB format. Start with {@code
 * DumpCommands}. Replies, error texts and edge cases follow Redis 7.2.
 */
package io.vedette.store.type.dump;
