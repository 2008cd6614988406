/**
 * The hash table behind large hashes, sets and sorted sets. It maps a member to its entry, grows
 * without a pause for rehashing, and offers copy-on-write point-in-time views. Start with {@code
 * MemberTable}.
 */
package io.vedette.store.type.table;
