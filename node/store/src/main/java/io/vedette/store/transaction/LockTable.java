package io.vedette.store.transaction;

import io.vedette.protocol.resp.RespArrayBuilder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The locks that transactions hold on a shard. Confined to the shard's thread. */
public final class LockTable {
  /** Estimated heap for a lock, or for one of its keys, without the bytes of the name. */
  private static final int ENTRY_BYTES = 128;

  private final Map<String, Lock> byId = new LinkedHashMap<>();
  private final Map<String, List<Lock>> byKey = new HashMap<>();
  private final List<Lock> wholeShard = new ArrayList<>();
  private long memoryBytes;

  public boolean isEmpty() {
    return byId.isEmpty();
  }

  /** Whether a transaction locks the whole shard. */
  public boolean hasWholeShardLock() {
    return !wholeShard.isEmpty();
  }

  /** Whether a transaction is prepared, and so may have committed on its coordinator. */
  public boolean hasPreparedLock() {
    return byId.values().stream().anyMatch(Lock::isPrepared);
  }

  /** Returns the lock of a transaction, or null. */
  public Lock get(String id) {
    return byId.get(id);
  }

  /** Returns all locks, oldest first. */
  public Collection<Lock> all() {
    return byId.values();
  }

  public long memoryBytes() {
    return memoryBytes;
  }

  /** Adds a lock, replacing the one that its transaction held before. */
  public void put(Lock lock) {
    remove(lock.id());
    byId.put(lock.id(), lock);
    if (lock.scope().isWholeShard()) {
      wholeShard.add(lock);
    }
    for (String key : lock.scope().keys()) {
      byKey.computeIfAbsent(key, _ -> new ArrayList<>(1)).add(lock);
    }
    memoryBytes += bytesOf(lock);
  }

  /** Adds keys to a lock of this table, in a time that does not depend on the keys that it has. */
  public void extend(Lock lock, LockScope more) {
    if (lock.scope().isWholeShard()) {
      return;
    }
    if (more.isWholeShard()) {
      remove(lock.id());
      lock.coverWholeShard();
      put(lock);
    }
    for (String key : more.keys()) {
      if (lock.add(key)) {
        byKey.computeIfAbsent(key, _ -> new ArrayList<>(1)).add(lock);
        memoryBytes += ENTRY_BYTES + key.length();
      }
    }
  }

  /** Removes and returns the lock of a transaction; null if it holds none. */
  public Lock remove(String id) {
    Lock lock = byId.remove(id);
    if (lock == null) {
      return null;
    }
    wholeShard.remove(lock);
    for (String key : lock.scope().keys()) {
      List<Lock> holders = byKey.get(key);
      holders.remove(lock);
      if (holders.isEmpty()) {
        byKey.remove(key);
      }
    }
    memoryBytes -= bytesOf(lock);
    return lock;
  }

  private static long bytesOf(Lock lock) {
    long bytes = ENTRY_BYTES;
    for (String key : lock.scope().keys()) {
      bytes += ENTRY_BYTES + key.length();
    }
    return bytes;
  }

  /** Whether a lock forbids reading or writing a key. */
  public boolean isLocked(byte[] key, int offset, int length, boolean isWrite) {
    return !byId.isEmpty()
        && (anyExcludes(wholeShard, isWrite, _ -> true)
            || anyExcludes(
                byKey.get(RespArrayBuilder.text(key, offset, length)), isWrite, _ -> true));
  }

  /** Whether any lock conflicts with the scope. */
  public boolean conflicts(LockScope scope) {
    return conflicts(scope, _ -> true);
  }

  /** Whether any of the selected locks conflicts with the scope. */
  public boolean conflicts(LockScope scope, Predicate<Lock> selected) {
    if (anyExcludes(scope.isWholeShard() ? all() : wholeShard, scope.isExclusive(), selected)) {
      return true;
    }
    for (String key : scope.keys()) {
      if (anyExcludes(byKey.get(key), scope.isExclusive(), selected)) {
        return true;
      }
    }
    return false;
  }

  /** Visits the locks that conflict with the scope, possibly more than once. */
  void forEachConflict(LockScope scope, Consumer<Lock> visitor) {
    conflicts(
        scope,
        lock -> {
          visitor.accept(lock);
          return false;
        });
  }

  private static boolean anyExcludes(
      Collection<Lock> locks, boolean isWrite, Predicate<Lock> selected) {
    if (locks != null && !locks.isEmpty()) {
      for (Lock lock : locks) {
        if ((isWrite || lock.scope().isExclusive()) && selected.test(lock)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Ages every lock by one tick. */
  public void tick() {
    all().forEach(Lock::tick);
  }

  /** Replaces the content with that of another table. */
  public void replaceBy(LockTable other) {
    List.copyOf(byId.keySet()).forEach(this::remove);
    other.all().forEach(this::put);
  }
}
