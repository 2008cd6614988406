package io.vedette.store.keyspace.listener;

/** Is notified of every change to a key in any database. It must not modify the keyspace. */
public interface ChangeListener {
  /** Called when a key is written or deleted. The range is valid only during the call. */
  void onChange(int database, byte[] bytes, int offset, int length);

  /** Called when whole databases are flushed, swapped or replaced. */
  void onExchange();
}
