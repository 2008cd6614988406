/**
 * Redis's listpack format, which stores a small collection in one block of bytes. Start with {@code
 * PackedList}; {@code PackedElement} encodes a single element.
 *
 * <p>A block may follow other bytes in the same array, namely the entry's header and key. It starts
 * at a given base offset and extends to the end of the array.
 */
package io.vedette.store.type.packed;
