package io.vedette.store.keyspace.eviction;

/** Is notified of every evicted key. */
@FunctionalInterface
public interface EvictionListener {
  /**
   * Called after a key was evicted, so that its deletion can be propagated. Must not change the
   * keyspace.
   *
   * @param database number of the database
   * @param bytes holds the key at the offset; valid only during the call
   */
  void onEvicted(int database, byte[] bytes, int offset, int length);
}
