package io.vedette.store.keyspace.listener;

/** Is notified of new keys and of key misses. */
public interface KeyListener {
  /** Called when a key is created. The range is valid only during the call. */
  void onNew(int database, byte[] bytes, int offset, int length);

  /** Called when a command reads a missing key. */
  void onMiss(int database, byte[] bytes, int offset, int length);
}
