package io.vedette.store.type.sort;

import io.vedette.store.command.Execution;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.keyspace.value.ValueType;
import io.vedette.store.type.hash.HashValue;
import io.vedette.store.type.string.StringBytes;
import java.util.Arrays;

/**
 * A BY or GET pattern of SORT, which selects a value for each element. {@code #} selects the
 * element itself. {@code weight_*} selects the string at the key formed by substituting the element
 * for the first {@code *}, and {@code object_*->name} selects a field of the hash at that key. As
 * in Redis, {@code *} and {@code ->} are recognized only before the first zero byte.
 */
record SortPattern(boolean element, byte[] before, byte[] behind, byte[] field) {
  private static final byte[] NOTHING = {};

  static SortPattern of(byte[] pattern) {
    int end = 0;
    while (end < pattern.length && pattern[end] != 0) {
      end++;
    }
    int star = 0;
    while (star < end && pattern[star] != '*') {
      star++;
    }
    if (star == end) {
      return new SortPattern(end == 1 && pattern[0] == '#', null, NOTHING, null);
    }
    int arrow = star + 1;
    while (arrow + 2 < end && (pattern[arrow] != '-' || pattern[arrow + 1] != '>')) {
      arrow++;
    }
    boolean hasField = arrow + 2 < end;
    int keyEnd = hasField ? arrow : pattern.length;
    return new SortPattern(
        false,
        Arrays.copyOf(pattern, star),
        Arrays.copyOfRange(pattern, star + 1, keyEnd),
        hasField ? Arrays.copyOfRange(pattern, arrow + 2, pattern.length) : null);
  }

  /** Whether the pattern has no {@code *} to substitute. */
  boolean isConstant() {
    return before == null;
  }

  /** Looks up the value for an element; null if there is no such string or field. */
  byte[] value(Execution x, byte[] of) {
    if (element) {
      return of;
    }
    if (before == null) {
      return null;
    }
    byte[] key = Arrays.copyOf(before, before.length + of.length + behind.length);
    System.arraycopy(of, 0, key, before.length, of.length);
    System.arraycopy(behind, 0, key, before.length + of.length, behind.length);
    Object entry = x.db().find(key, 0, key.length);
    if (entry == null) {
      return null;
    }
    ValueType type = Entry.type(entry);
    if (field != null) {
      return type == ValueType.HASH
          ? HashValue.KIND.of(entry).liveValue(x.keyspace(), field, 0, field.length)
          : null;
    }
    if (type != ValueType.STRING) {
      return null;
    }
    StringBytes text = StringBytes.of(entry);
    return Arrays.copyOfRange(text.array(), text.offset(), text.offset() + text.length());
  }
}
