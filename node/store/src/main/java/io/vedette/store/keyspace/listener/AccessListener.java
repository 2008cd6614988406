package io.vedette.store.keyspace.listener;

/**
 * Is notified of the data that a command reads, whether or not the command names it, and of the
 * changes that a {@link ChangeListener} does not see. It must not modify the keyspace. A key's
 * range is valid only during the call.
 */
public interface AccessListener {
  /** The listener that ignores everything. */
  AccessListener NONE = new AccessListener() {};

  /** Called when a key is looked up, even if it does not exist or is about to be written. */
  default void onRead(byte[] bytes, int offset, int length) {}

  /** Called when keys are listed or counted. */
  default void onReadAll() {}

  /** Called for a change that WATCH and client-side caches ignore, as in a consumer group. */
  default void onSilentChange(byte[] bytes, int offset, int length) {}

  /** Called when a function or library is looked up or listed. */
  default void onLibrariesRead() {}

  /** Called when a function library is added, replaced or removed. */
  default void onLibrariesChange() {}
}
