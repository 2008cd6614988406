package io.vedette.store.keyspace;

import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.keyspace.layout.HashedBytes;
import io.vedette.store.keyspace.listener.ChangeListener;
import io.vedette.store.keyspace.listener.WatchListener;
import io.vedette.store.keyspace.table.EntryTable;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * Tracks the watchers of each key in one database, for WATCH.
 *
 * <p>A watch records whether the key had already expired when it began. If so, the physical
 * deletion does not count as a change. A key that expires while it is watched counts as changed.
 */
public final class WatchIndex {
  /** The heap that one watch takes beside its key, here and in the watcher. */
  private static final int WATCH_BYTES = 320;

  private final Database database;

  /** For each key, its watchers and whether the key had expired when they began. */
  private final Map<HashedBytes, IdentityHashMap<WatchListener, Boolean>> watchers =
      new HashMap<>();

  private ChangeListener listener;
  private long memoryBytes;

  /** True if there are no watchers and no listener, so that a write needs only one check. */
  private boolean hasNoObservers = true;

  WatchIndex(Database database) {
    this.database = database;
  }

  /** Whether there are no watchers and no listener. */
  boolean hasNoListeners() {
    return hasNoObservers;
  }

  /** Sets the listener for changes to any key; null for none. */
  void listener(ChangeListener listener) {
    this.listener = listener;
    hasNoObservers = listener == null && watchers.isEmpty();
  }

  /**
   * Starts watching a key. An existing watch keeps its state.
   *
   * @param key not copied
   * @return whether the watch is new
   */
  public boolean watch(WatchListener watcher, byte[] key) {
    hasNoObservers = false;
    boolean isNew =
        watchers
                .computeIfAbsent(new HashedBytes(key), k -> new IdentityHashMap<>(1))
                .putIfAbsent(watcher, isExpired(key))
            == null;
    memoryBytes += isNew ? WATCH_BYTES + key.length : 0;
    return isNew;
  }

  /** Estimates the heap that the watches of WATCH and of blocked clients take. */
  long memoryBytes() {
    return memoryBytes;
  }

  /** Ends a {@link #watch}. Must not be called from the watcher's callback. */
  public void unwatch(WatchListener watcher, byte[] key) {
    HashedBytes wrapped = new HashedBytes(key);
    IdentityHashMap<WatchListener, Boolean> ofKey = watchers.get(wrapped);
    if (ofKey == null || ofKey.remove(watcher) == null) {
      return;
    }
    memoryBytes -= WATCH_BYTES + key.length;
    if (ofKey.isEmpty()) {
      watchers.remove(wrapped);
      hasNoObservers = listener == null && watchers.isEmpty();
    }
  }

  /** Whether a key has expired since its watch began, which EXEC must treat as a change. */
  public boolean hasExpiredSinceWatch(WatchListener watcher, byte[] key) {
    IdentityHashMap<WatchListener, Boolean> ofKey = watchers.get(new HashedBytes(key));
    return ofKey != null && !ofKey.getOrDefault(watcher, true) && isExpired(key);
  }

  private boolean isExpired(byte[] key) {
    Object entry = database.table().get(key, 0, key.length);
    return entry != null && database.isExpired(entry);
  }

  /** A key was written or, if {@code deleted}, removed. */
  void touch(byte[] key, int offset, int length, boolean deleted) {
    if (listener != null) {
      listener.onChange(database.index(), key, offset, length);
    }
    if (watchers.isEmpty()) {
      return;
    }
    IdentityHashMap<WatchListener, Boolean> ofKey =
        watchers.get(new HashedBytes(key, offset, length));
    if (ofKey == null) {
      return;
    }
    for (Map.Entry<WatchListener, Boolean> watch : ofKey.entrySet()) {
      if (deleted && watch.getValue()) {
        watch.setValue(false);
      } else {
        watch.getKey().watchedKeyChanged();
      }
    }
  }

  /** Marks all watched keys in these slots as changed. */
  void touch(KeyPlacement placement, SlotSet slots) {
    for (Map.Entry<HashedBytes, IdentityHashMap<WatchListener, Boolean>> watched :
        watchers.entrySet()) {
      HashedBytes key = watched.getKey();
      if (slots.contains(placement.slotOf(key.bytes, key.offset, key.length))) {
        watched.getValue().keySet().forEach(WatchListener::watchedKeyChanged);
      }
    }
  }

  /**
   * Notifies watchers after a flush or swap. A key that had already expired when its watch began,
   * and is now absent, does not count as changed.
   *
   * @param emptied the previous table
   * @param current the new table, or null
   */
  void touchAll(EntryTable emptied, EntryTable current) {
    for (Map.Entry<HashedBytes, IdentityHashMap<WatchListener, Boolean>> watched :
        watchers.entrySet()) {
      HashedBytes key = watched.getKey();
      Object before = emptied.get(key.bytes, key.offset, key.length);
      Object after = current == null ? null : current.get(key.bytes, key.offset, key.length);
      if (before == null && after == null) {
        continue;
      }
      boolean isExpired = after != null && database.isExpired(after);
      for (Map.Entry<WatchListener, Boolean> watch : watched.getValue().entrySet()) {
        boolean wasGone = before == null || watch.getValue();
        if (wasGone && (after == null || isExpired)) {
          watch.setValue(isExpired);
        } else {
          watch.getKey().watchedKeyChanged();
        }
      }
    }
  }
}
