package io.vedette.store.type.string;

import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.table.PackedEntry;
import io.vedette.store.keyspace.value.StringValue;

/**
 * A read-only view of a string's bytes, valid until the keyspace next changes. A large string is
 * copied; {@link StringPieces} avoids that. A string in a slab moves to the heap.
 *
 * @param array the backing array, which may also hold other data
 */
public record StringBytes(byte[] array, int offset, int length) {
  private static final StringBytes NONE = new StringBytes(new byte[0], 0, 0);

  public static boolean isString(Object entry) {
    return StringEntry.isString(entry);
  }

  /**
   * Returns the bytes of an entry from {@link Database#find}: decimal digits for an integer, and
   * empty for null.
   *
   * @throws io.vedette.store.command.CommandError if the entry is not a string
   */
  public static StringBytes of(Object entry) {
    if (entry == null) {
      return NONE;
    }
    StringEntry.requireString(entry);
    if (!(entry instanceof byte[] packed)) {
      StringValue value = StringEntry.value(entry);
      return new StringBytes(value.bytes(), 0, value.length());
    }
    if (PackedEntry.isInteger(packed)) {
      byte[] text = StringEntry.copy(packed);
      return new StringBytes(text, 0, text.length);
    }
    int at = PackedEntry.valueOffset(packed);
    return new StringBytes(packed, at, packed.length - at);
  }
}
