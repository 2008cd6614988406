package io.vedette.store.keyspace.listener;

import java.util.List;

/** Is notified of every key that is deleted because it has expired. */
@FunctionalInterface
public interface ExpiryListener {
  /**
   * Called after an expired key was deleted, so that the deletion can be propagated. Must not
   * change the keyspace.
   *
   * @param database number of the database
   * @param key a copy that the listener may keep
   */
  void onExpired(int database, byte[] key);

  /**
   * Called when fields of a key's value have expired; their deletion is the effect to propagate.
   * Does nothing by default.
   *
   * @param parts the names of the fields, which the listener may keep; empty if the key was deleted
   *     with too many fields to name
   * @param all whether no field is left, so that the key was deleted too
   */
  default void onPartsExpired(int database, byte[] key, List<byte[]> parts, boolean all) {}
}
