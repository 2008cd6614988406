package io.vedette.store.keyspace;

/** Is notified of new keys and of key misses. */
public interface KeyListener {
  /** A key that did not exist now does; the range is valid during the call. */
  void onNew(int database, byte[] bytes, int offset, int length);

  /** A command was to read a key that does not exist. */
  void onMiss(int database, byte[] bytes, int offset, int length);
}
