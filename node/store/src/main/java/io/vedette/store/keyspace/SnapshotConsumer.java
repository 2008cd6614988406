package io.vedette.store.keyspace;

import io.vedette.store.keyspace.value.Value;

/** Gets the entries of a snapshot, each exactly once. */
@FunctionalInterface
public interface SnapshotConsumer {
  /**
   * Receives an entry as it was when the snapshot began. It is valid only during the call.
   * Databases may interleave, because an entry is passed early if it is about to be modified.
   *
   * @param database the database number when the snapshot began
   * @param entry see {@code Entry}
   */
  void entry(int database, Object entry);

  /**
   * Reports that a value object has changed or was removed. A consumer that has yet to write its
   * frozen view now keeps the replaced parts in memory.
   *
   * @param oldBytes the value's size before the change; 0 if it was stored, perhaps under a new key
   * @param newBytes its size now; 0 if it was removed
   */
  default void onValueChanged(Value value, long oldBytes, long newBytes) {}

  /** Reports that another value object has taken over the elements of a value. */
  default void onValueConverted(Value before, Value after) {}

  /** Whether the consumer has yet to write some of the entries that it has received. */
  default boolean hasWaiting() {
    return false;
  }
}
