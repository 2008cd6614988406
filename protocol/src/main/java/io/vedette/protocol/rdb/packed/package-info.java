/**
 * Readers for the compact encodings of small lists, hashes, sets and sorted sets, which an RDB
 * stores as strings: {@link io.vedette.protocol.rdb.packed.Listpack}, {@link
 * io.vedette.protocol.rdb.packed.Ziplist}, {@link io.vedette.protocol.rdb.packed.Intset} and {@link
 * io.vedette.protocol.rdb.packed.Zipmap}. {@link io.vedette.protocol.rdb.packed.StreamListpack}
 * reads the listpacks of streams. Each reader passes over the entries in order and rejects the data
 * unless every length, back link and end marker is valid.
 *
 * <p>The formats are those of Redis 2.6 to 7.2.
 */
package io.vedette.protocol.rdb.packed;
