package io.vedette.store.keyspace;

import io.vedette.protocol.slot.Slots;
import io.vedette.protocol.topology.SlotSet;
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
  private final Database database;

  /** For each key, its watchers and whether the key had expired when they began. */
  private final Map<HashedBytes, IdentityHashMap<WatchListener, Boolean>> watchers =
      new HashMap<>();

  private ChangeListener listener;

  /** One look tells every write that nobody is to hear of it. */
  private boolean deaf = true;

  WatchIndex(Database database) {
    this.database = database;
  }

  /** Whether nobody hears of changes. */
  boolean isDeaf() {
    return deaf;
  }

  /** Has a listener hear of changes to any key; null: nobody. */
  void listener(ChangeListener now) {
    listener = now;
    deaf = now == null && watchers.isEmpty();
  }

  /**
   * Begins to tell the watcher of changes to a key; one that is already watched by it keeps its
   * state.
   *
   * @param key kept, not copied
   * @return whether the watch is new
   */
  public boolean watch(WatchListener watcher, byte[] key) {
    deaf = false;
    return watchers
            .computeIfAbsent(new HashedBytes(key), k -> new IdentityHashMap<>())
            .putIfAbsent(watcher, isExpired(key))
        == null;
  }

  /** Ends a {@link #watch}; must not be called while the watcher is being told of a change. */
  public void unwatch(WatchListener watcher, byte[] key) {
    HashedBytes wrapped = new HashedBytes(key);
    IdentityHashMap<WatchListener, Boolean> ofKey = watchers.get(wrapped);
    if (ofKey != null && ofKey.remove(watcher) != null && ofKey.isEmpty()) {
      watchers.remove(wrapped);
      deaf = listener == null && watchers.isEmpty();
    }
  }

  /** Whether a key ran out since its watch began, which EXEC must treat as a change. */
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
      listener.onChange(key, offset, length);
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

  /** The keys of these slots count as changed, whatever was done to them. */
  void touch(SlotSet slots) {
    for (Map.Entry<HashedBytes, IdentityHashMap<WatchListener, Boolean>> watched :
        watchers.entrySet()) {
      HashedBytes key = watched.getKey();
      if (slots.contains(Slots.slotOf(key.bytes, key.offset, key.length))) {
        watched.getValue().keySet().forEach(WatchListener::watchedKeyChanged);
      }
    }
  }

  /**
   * All keys went at once, and perhaps others came. A key that had run out when its watch began,
   * and is not there any more, is no change.
   *
   * @param emptied what the database held
   * @param now what it holds instead, or null
   */
  void touchAll(EntryTable emptied, EntryTable now) {
    for (Map.Entry<HashedBytes, IdentityHashMap<WatchListener, Boolean>> watched :
        watchers.entrySet()) {
      HashedBytes key = watched.getKey();
      Object before = emptied.get(key.bytes, key.offset, key.length);
      Object after = now == null ? null : now.get(key.bytes, key.offset, key.length);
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
