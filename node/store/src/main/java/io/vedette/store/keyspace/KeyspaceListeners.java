package io.vedette.store.keyspace;

import io.vedette.store.keyspace.listener.AccessListener;
import io.vedette.store.keyspace.listener.ChangeListener;
import io.vedette.store.keyspace.listener.ChangeListeners;
import io.vedette.store.keyspace.listener.ExpiryListener;
import io.vedette.store.keyspace.listener.KeyListener;
import io.vedette.store.keyspace.table.Entry;
import java.util.ArrayList;
import java.util.List;

/**
 * Reports the changes of a {@link Keyspace} to its listeners, and counts misses and expired keys.
 */
public final class KeyspaceListeners {
  private final Database[] databases;
  private final KeyspaceMigration migration;
  private final KeyspaceStats stats;
  private ExpiryListener expiryListener;
  private KeyListener keyListener;
  private AccessListener accessListener = AccessListener.NONE;
  private final List<ChangeListener> changeListeners = new ArrayList<>(2);

  /** Forwards to all change listeners; null if there is none. */
  ChangeListener changeListener;

  private long exchanges;

  KeyspaceListeners(
      Database[] databases,
      KeyspaceMigration migration,
      KeyspaceStats stats,
      ExpiryListener expiryListener) {
    this.databases = databases;
    this.migration = migration;
    this.stats = stats;
    this.expiryListener = expiryListener;
  }

  /** Returns how many times the contents of whole databases have been replaced. */
  public long exchanges() {
    return exchanges;
  }

  public void expiryListener(ExpiryListener listener) {
    expiryListener = listener;
  }

  /** Sets the listener for new keys and key misses; null for none, which has no overhead. */
  public void keyListener(KeyListener listener) {
    keyListener = listener;
  }

  public AccessListener accessListener() {
    return accessListener;
  }

  public void setAccessListener(AccessListener listener) {
    accessListener = listener;
  }

  /** Adds a listener for all changes. Without listeners, there is no overhead. */
  public void addChangeListener(ChangeListener listener) {
    changeListeners.add(listener);
    installChangeListeners();
  }

  public void removeChangeListener(ChangeListener listener) {
    changeListeners.remove(listener);
    installChangeListeners();
  }

  private void installChangeListeners() {
    changeListener = ChangeListeners.of(changeListeners);
    for (Database database : databases) {
      if (database != null) {
        database.watchedKeys().listener(changeListener);
      }
    }
  }

  /** Called when the contents of whole databases have been replaced. */
  void onDatabasesReplaced() {
    exchanges++;
    if (changeListener != null) {
      changeListener.onExchange();
    }
  }

  void onKeyCreated(int database, Object entry) {
    if (keyListener != null && !migration.hides(entry)) {
      byte[] bytes = Entry.keyBytes(entry);
      keyListener.onNew(database, bytes, Entry.keyOffset(entry), Entry.keyLength(entry));
    }
  }

  void onKeyMissed(int database, byte[] key, int offset, int length) {
    stats.misses++;
    if (keyListener != null) {
      keyListener.onMiss(database, key, offset, length);
    }
  }

  void onKeyExpired(int database, byte[] key) {
    stats.expiredKeys++;
    expiryListener.onExpired(database, key);
  }

  void onFieldsExpired(int database, byte[] key, List<byte[]> parts, boolean all) {
    expiryListener.onPartsExpired(database, key, parts, all);
  }
}
