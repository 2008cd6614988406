/**
 * SORT and SORT_RO, which sort the elements of a list, set or sorted set by their own values or by
 * external keys. Start with {@code SortCommands}. Replies, error texts and edge cases follow Redis
 * 7.2.
 */
package io.vedette.store.type.sort;
