package io.vedette.store.keyspace.table;

import io.vedette.store.keyspace.value.Value;

/** A running snapshot, to which an {@link EntryTable} passes entries before they change. */
public interface TableSnapshot {
  void take(int database, Object entry);

  /** Takes a segment's remaining entries; returns false if it stopped before the end. */
  boolean take(int database, Segment segment, long number);

  void onValueChanged(Value value, long oldBytes, long newBytes);

  void onValueConverted(Value before, Value after);

  void onFlushed(EntryTable table);
}
