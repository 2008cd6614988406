package io.vedette.store.command;

import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.listener.AccessListener;
import io.vedette.store.keyspace.listener.WatchListener;
import java.util.ArrayList;
import java.util.List;

/** The keys that one client watches, and whether one of them has changed. */
public final class WatchedKeys implements WatchListener {
  private record WatchedKey(Database database, byte[] key) {}

  private final List<WatchedKey> keys = new ArrayList<>();
  private boolean changed;

  /** Starts to watch a key, unless it is already watched. The array is not copied. */
  public void add(Database database, byte[] key) {
    if (database.watchedKeys().watch(this, key)) {
      keys.add(new WatchedKey(database, key));
    }
  }

  @Override
  public void watchedKeyChanged() {
    changed = true;
  }

  public List<byte[]> names() {
    return keys.stream().map(WatchedKey::key).toList();
  }

  public int size() {
    return keys.size();
  }

  /** Whether a watched key has been written. Unlike {@link #isBroken}, it visits no key. */
  public boolean isChanged() {
    return changed;
  }

  /** Whether EXEC must fail because a watched key has changed or expired. */
  public boolean isBroken() {
    return changed
        || keys.stream()
            .anyMatch(watched ->
                watched.database().watchedKeys().hasExpiredSinceWatch(this, watched.key()));
  }

  /** Reports the keys as read, because a failed EXEC shows that one of them has changed. */
  public void reportReads(AccessListener listener) {
    keys.forEach(watched -> listener.onRead(watched.key(), 0, watched.key().length));
  }

  public void clear() {
    for (WatchedKey watched : keys) {
      watched.database().watchedKeys().unwatch(this, watched.key());
    }
    keys.clear();
    changed = false;
  }
}
