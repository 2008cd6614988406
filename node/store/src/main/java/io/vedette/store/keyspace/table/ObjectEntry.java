package io.vedette.store.keyspace.table;

import io.vedette.store.keyspace.layout.HeapLayout;
import io.vedette.store.keyspace.value.Value;

/** An entry whose value is an object of its own: key, expiry, access clock and {@link Value}. */
public final class ObjectEntry {
  /** Header and fields with compact object headers. */
  private static final int OBJECT_BYTES = 48;

  final byte[] key;
  long expiresAtMs;
  int accessClock;

  /** The size of this entry as last included in the table's memory total. */
  long accountedBytes;

  private final Value value;

  ObjectEntry(byte[] key, Value value, long expiresAtMs, int accessClock) {
    this.key = key;
    this.value = value;
    this.expiresAtMs = expiresAtMs;
    this.accessClock = accessClock;
  }

  public Value value() {
    return value;
  }

  /** Returns an entry with an independent copy of the value. */
  public ObjectEntry copy() {
    return new ObjectEntry(key, value.copy(), expiresAtMs, accessClock);
  }

  boolean sharesValue(Object other) {
    return other instanceof ObjectEntry entry && entry.value == value;
  }

  long memoryBytes() {
    return OBJECT_BYTES + HeapLayout.arrayBytes(key.length) + value.memoryBytes();
  }
}
