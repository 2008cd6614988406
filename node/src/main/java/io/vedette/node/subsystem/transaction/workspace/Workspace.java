package io.vedette.node.subsystem.transaction.workspace;

import io.vedette.store.keyspace.ScratchKeyspace;
import io.vedette.store.transaction.DatabaseKey;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The private versions of the keys that one transaction has changed on one shard. On the
 * coordinator, it also holds copies of other shards' small values. Confined to the shard's thread.
 */
public final class Workspace {

  /** The result of {@code sourceOf} for a database that the transaction has flushed. */
  public static final int FLUSHED = -1;

  /** The entry of each key, or null if the key is absent. */
  private final Map<DatabaseKey, Object> versions = new LinkedHashMap<>();

  /** The committed database behind each database that the transaction has flushed or swapped. */
  private final Map<Integer, Integer> sources = new HashMap<>();

  private final Predicate<DatabaseKey> isReadable;
  private final MemoryReservation memory;
  private long reservedBytes;

  /**
   * Creates an empty workspace.
   *
   * @param isReadable whether the transaction may read a key of the committed data
   */
  public Workspace(Predicate<DatabaseKey> isReadable, MemoryReservation memory) {
    this.isReadable = isReadable;
    this.memory = memory;
  }

  /** Whether there is a private version of a key. The version may record that the key is absent. */
  public boolean has(DatabaseKey key) {
    return versions.containsKey(key);
  }

  Object version(DatabaseKey key) {
    return versions.get(key);
  }

  Map<DatabaseKey, Object> versions() {
    return versions;
  }

  /** Replaces a version. The previous one is not released, because a command has consumed it. */
  void put(DatabaseKey key, Object version) {
    versions.put(key, version);
  }

  /** Drops the private version of a key, if there is one. */
  public void forget(DatabaseKey key) {
    ScratchKeyspace.release(versions.remove(key));
  }

  /** Returns the committed database that a database is based on, or {@link #FLUSHED}. */
  public int sourceOf(int database) {
    return sources.isEmpty() ? database : sources.getOrDefault(database, database);
  }

  /** Whether a command can use a key. */
  public boolean isAvailable(DatabaseKey key) {
    int source = sourceOf(key.database());
    return has(key)
        || isReadable.test(source == key.database() ? key : new DatabaseKey(source, key.name()));
  }

  void flush(int database) {
    keysIn(database).forEach(this::forget);
    sources.put(database, FLUSHED);
  }

  void swap(int first, int second) {
    Map<DatabaseKey, Object> moved = new LinkedHashMap<>();
    keysIn(first)
        .forEach(key -> moved.put(new DatabaseKey(second, key.name()), versions.remove(key)));
    keysIn(second)
        .forEach(key -> moved.put(new DatabaseKey(first, key.name()), versions.remove(key)));
    versions.putAll(moved);
    int firstSource = sourceOf(first);
    sources.put(first, sourceOf(second));
    sources.put(second, firstSource);
  }

  private List<DatabaseKey> keysIn(int database) {
    return versions.keySet().stream().filter(key -> key.database() == database).toList();
  }

  /** Reserves memory for one more value that is encoded or decoded, or aborts the transaction. */
  void reserve(long bytes) {
    reservedBytes += bytes;
    memory.cover(reservedBytes);
  }

  long reservedBytes() {
    return reservedBytes;
  }

  /** Makes the memory that was reserved since {@link #reservedBytes} available to later values. */
  void reuseReservationFrom(long bytes) {
    reservedBytes = bytes;
  }

  /** Drops all changes. */
  public void clear() {
    versions.values().forEach(ScratchKeyspace::release);
    versions.clear();
    sources.clear();
    reservedBytes = 0;
  }
}
