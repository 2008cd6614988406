package io.vedette.store.keyspace;

import io.vedette.store.keyspace.listener.ExpiryListener;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.keyspace.table.EntryTable;
import io.vedette.store.keyspace.table.ObjectEntry;
import io.vedette.store.keyspace.table.Segment;

/**
 * A keyspace in which commands run on private versions of keys. No watcher, snapshot or replica
 * sees it. The caller moves the versions in for one command, and takes them out afterwards.
 *
 * <p>A version is an {@link Entry} that belongs to no table. Its owner must {@link #release} it.
 */
public final class ScratchKeyspace {
  private final Keyspace original;
  private final Keyspace scratch;

  /** Creates an empty keyspace with the settings of the original. */
  public ScratchKeyspace(Keyspace original, ExpiryListener expiryListener) {
    this.original = original;
    this.scratch = new Keyspace(original, expiryListener);
  }

  public Keyspace keyspace() {
    return scratch;
  }

  /** Sets the time of the next command, and adopts the settings that may have changed. */
  public void prepare(long timeMs) {
    scratch.advanceTo(timeMs);
    scratch.maxStringBytes(original.maxStringBytes());
    scratch.suspendExpiryUntil(original.expirySuspendedUntilMs());
  }

  /** Returns a key's entry even if it has expired, or null. It has no side effects. */
  public static Object storedEntry(Database database, byte[] key) {
    return database.table().get(key, 0, key.length);
  }

  /** Adds a version of an entry of another keyspace. A large value is shared by copy-on-write. */
  public void addCopy(int database, byte[] key, Object entry) {
    add(
        database,
        key,
        entry instanceof ObjectEntry object
            ? Entry.of(key, 0, key.length, object.value().copy(), Entry.expiresAtMs(entry))
            : ((byte[]) entry).clone());
  }

  /** Adds a version, which then belongs to this keyspace. The key must be absent. */
  public void add(int database, byte[] key, Object version) {
    EntryTable table = scratch.database(database).table();
    table.add(table.hash(key, 0, key.length), version);
  }

  /** Removes a key and returns its version, even if it has expired; null if it is absent. */
  public Object take(int database, byte[] key) {
    EntryTable table = scratch.database(database).table();
    long hash = table.hash(key, 0, key.length);
    Segment segment = table.segmentOf(hash);
    int slot = segment.find(hash, key, 0, key.length);
    if (slot < 0) {
      return null;
    }
    Object version = segment.entry(slot);
    table.remove(segment, slot);
    return Entry.detach(version);
  }

  /** Frees the off-heap memory of a version. Accepts null. */
  public static void release(Object version) {
    Entry.end(version);
  }
}
