/** Counts, measures and deletes the keys of hash slots, in slices. */
package io.vedette.store.keyspace.slot;
