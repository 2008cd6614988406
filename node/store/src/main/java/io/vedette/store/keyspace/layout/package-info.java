/** Hashes, arrays and slabs, and their size on the heap. They know nothing of keys or types. */
package io.vedette.store.keyspace.layout;
