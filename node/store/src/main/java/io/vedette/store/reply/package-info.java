/**
 * The replicated replies that make writes through a proxy exactly-once: the {@link
 * io.vedette.store.reply.ReplyTable} and its form in the replication stream and in snapshots.
 */
package io.vedette.store.reply;
