/** A stream's entries, in listpack nodes with the layout of Redis's RDB. */
package io.vedette.store.type.stream.entry;
