package io.vedette.store.snapshot;

import io.vedette.store.keyspace.value.Value;

/** The destination of a snapshot's entries. */
interface EntryOutput {
  /** An entry that is written incrementally. No other entry is written between its pieces. */
  @FunctionalInterface
  interface Pieces {
    /** Writes about this many bytes, and returns whether anything is left. */
    boolean writeSome(int budgetBytes);
  }

  /** Writes a whole entry, which is valid only during the call. */
  void write(int database, Object entry);

  /** Takes a point-in-time view of a value, as {@link Value#freeze} does, to write it later. */
  Pieces freeze(int database, byte[] key, long expiresAtMs, Value value);

  /** Called after each slice of the walk. */
  default void onSliceEnd(boolean isLast) {}
}
