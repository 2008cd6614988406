package io.vedette.store.keyspace;

/** Is notified of every evicted key. */
@FunctionalInterface
public interface EvictionListener {
  /**
   * The key is already gone; the effect to propagate is its deletion. Must not change the keyspace.
   *
   * @param database number of the database
   * @param bytes holds the key at the offset, during the call
   */
  void onEvicted(int database, byte[] bytes, int offset, int length);
}
