package io.vedette.store.keyspace;

import java.util.List;

/** Is notified of every key that is deleted because it has expired. */
@FunctionalInterface
public interface ExpiryListener {
  /**
   * The key is already gone; the effect to propagate is its deletion. Must not change the key
   * space.
   *
   * @param database number of the database
   * @param key a copy that the listener may keep
   */
  void onExpired(int database, byte[] key);

  /**
   * Parts of a key's value are gone, because their time had come; the effect to propagate is their
   * deletion. Nobody hears of it unless this is overridden.
   *
   * @param parts their names; the listener may keep them
   * @param all whether nothing is left, so that the key is gone as well
   */
  default void onPartsExpired(int database, byte[] key, List<byte[]> parts, boolean all) {}
}
