package io.vedette.node.subsystem.transaction.isolation;

import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.ExpiryPolicy;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.keyspace.table.ObjectEntry;
import io.vedette.store.keyspace.value.Value;
import io.vedette.store.transaction.DatabaseKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Keeps the state of keys before their first write, so that a {@link SpeculativeExecution} can be
 * rolled back. A value object is kept as a {@link Value.Savepoint}. Confined to the shard's thread.
 */
final class KeyUndo {
  /** A position in the undo log. */
  record Mark(int keys, int irreversibleWrites) {}

  /**
   * The saved state of one key. If both value fields are null, the key did not exist.
   *
   * @param packed a copy of its entry, if the entry is packed
   * @param savepoint the state of its value, if the entry is not packed
   */
  private record Before(
      Database database, byte[] key, byte[] packed, Value.Savepoint savepoint, long expiresAtMs) {}

  private final Keyspace keyspace;

  private final List<Before> saved = new ArrayList<>();
  private final Set<DatabaseKey> seen = new HashSet<>();
  private int irreversibleWrites;

  KeyUndo(Keyspace keyspace) {
    this.keyspace = keyspace;
  }

  void clear() {
    irreversibleWrites = 0;
    if (!saved.isEmpty()) {
      for (Before each : saved) {
        if (each.savepoint != null) {
          each.savepoint.release();
        }
      }
      saved.clear();
      seen.clear();
    }
  }

  /** Returns a point to which later writes can be undone. */
  Mark mark() {
    seen.clear();
    return new Mark(saved.size(), irreversibleWrites);
  }

  /** Saves a key that is about to be written, unless it was saved since the last mark. */
  void save(Database database, DatabaseKey key) {
    if (!seen.contains(key)) {
      saved.add(now(database, key.bytes()));
      seen.add(key);
    }
  }

  /** Whether a rollback to the last mark restores this key. */
  boolean isSaved(DatabaseKey key) {
    return seen.contains(key);
  }

  /**
   * Runs an access with expiry disabled. An expired entry that this shard may not delete must be
   * saved and restored like any other.
   */
  private void withoutExpiry(Runnable access) {
    ExpiryPolicy policy = keyspace.expiryPolicy(ExpiryPolicy.KEEP);
    try {
      access.run();
    } finally {
      keyspace.expiryPolicy(policy);
    }
  }

  /** Notes a write to a whole database, which cannot be undone. */
  void markIrreversible() {
    irreversibleWrites++;
  }

  /** Whether everything since the mark can be undone. */
  boolean canUndo(Mark mark) {
    return irreversibleWrites == mark.irreversibleWrites;
  }

  private static Before now(Database database, byte[] key) {
    return switch (database.peek(key, 0, key.length)) {
      case null -> absent(database, key);
      case byte[] packed ->
          new Before(database, key, packed.clone(), null, Entry.expiresAtMs(packed));
      case ObjectEntry entry ->
          new Before(database, key, null, entry.value().savepoint(), Entry.expiresAtMs(entry));
      case Object other ->
          throw new IllegalStateException("unexpected entry type: " + other.getClass());
    };
  }

  /** Undoes every write since the mark. */
  void undo(Mark mark) {
    List<Before> since = saved.subList(mark.keys, saved.size());
    withoutExpiry(() -> since.reversed().forEach(this::restore));
    since.clear();
    seen.clear();
  }

  private static Before absent(Database database, byte[] key) {
    return new Before(database, key, null, null, 0);
  }

  private void restore(Before was) {
    byte[] key = was.key;
    if (was.packed != null) {
      was.database.putMoved(was.packed, key, 0, key.length, was.expiresAtMs);
    } else if (was.savepoint != null) {
      was.database.putValue(key, 0, key.length, was.savepoint.rollBack(), was.expiresAtMs);
    } else {
      was.database.delete(key, 0, key.length);
    }
  }
}
