package io.vedette.store.keyspace;

/** Is notified of every change to a key in any database. It must not modify the keyspace. */
public interface ChangeListener {
  /** A key was written or is gone; the range is valid during the call. */
  void onChange(byte[] bytes, int offset, int length);

  /** All keys of one or more databases were exchanged for others, or for none. */
  void onExchange();
}
