package io.vedette.store.keyspace;

/** Gets the entries of a snapshot, each exactly once. */
@FunctionalInterface
public interface SnapshotConsumer {
  /**
   * Receives an entry as it was when the snapshot began. It is valid only during the call.
   * Databases may interleave, because an entry is passed early if it is about to be modified.
   *
   * @param database the database number when the snapshot began
   * @param entry see {@link Entry}
   */
  void entry(int database, Object entry);
}
