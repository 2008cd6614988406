package io.vedette.store.keyspace;

import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.keyspace.table.EntryTable;
import io.vedette.store.keyspace.table.MigratingKeys;
import io.vedette.store.keyspace.table.SlotCount;
import java.util.function.LongSupplier;

/** Counts the keys of migrating slots, and hides them while another shard owns them. */
public final class KeyspaceMigration {
  /**
   * The number of segments that {@link #countIncrementally} counts: about a millisecond of work.
   */
  private static final int SEGMENTS_PER_COUNT_STEP = 16;

  private final Keyspace keyspace;
  private final Database[] databases;

  /** The keys in migrating slots; null if no slots are migrating. */
  private MigratingKeys moving;

  /** The migrating keys while they belong to another shard; otherwise null. */
  private MigratingKeys hidden;

  KeyspaceMigration(Keyspace keyspace, Database[] databases) {
    this.keyspace = keyspace;
    this.databases = databases;
  }

  EntryTable counting(EntryTable table) {
    table.moving(moving == null ? null : new SlotCount(moving, table.size() == 0));
    return table;
  }

  /** Sets the keys that are migrating between shards; null for none, which has no overhead. */
  public void set(MigratingKeys newMoving) {
    boolean areCounted =
        newMoving == null ? moving == null : moving != null && moving.hasSameKeys(newMoving);
    moving = newMoving;
    hidden = newMoving != null && newMoving.areHidden() ? newMoving : null;
    if (!areCounted) {
      recount();
    }
  }

  void recount() {
    for (Database database : databases) {
      if (database != null) {
        counting(database.table());
      }
    }
  }

  /**
   * Continues to count the migrating keys. It may exceed the time budget by one segment.
   *
   * @param nanoTime a monotonic clock
   * @return whether the count is complete
   */
  public boolean continueCount(LongSupplier nanoTime, long budgetNs) {
    long deadline = nanoTime.getAsLong() + budgetNs;
    for (int i = 0; i < databases.length; i++) {
      EntryTable table = databases[i] == null ? null : databases[i].table();
      while (table != null && table.moving() != null && !table.moving().isComplete()) {
        if (nanoTime.getAsLong() - deadline >= 0) {
          return false;
        }
        table.moving().step(table);
      }
    }
    return true;
  }

  /** Counts a few thousand keys. Returns false while the count of a migration is incomplete. */
  public boolean countIncrementally() {
    int[] segments = {0};
    return continueCount(() -> segments[0]++, SEGMENTS_PER_COUNT_STEP + 1)
        || moving.fate() == MigratingKeys.Fate.STALE;
  }

  /** Returns the number of migrating keys counted so far. */
  public long keyCount() {
    long keys = 0;
    for (int i = 0; i < databases.length; i++) {
      SlotCount count = databases[i] == null ? null : databases[i].table().moving();
      keys += count == null ? 0 : count.keys();
    }
    return keys;
  }

  /** Whether this keyspace may hold keys that belong to another shard. */
  boolean hidesKeys() {
    return hidden != null;
  }

  /** Whether a key belongs to another shard and is therefore invisible here. */
  public boolean hides(byte[] key, int offset, int length) {
    return hidden != null && hidden.has(key, offset, length);
  }

  /** Whether an entry's key belongs to another shard and is therefore invisible here. */
  public boolean hides(Object entry) {
    return hidden != null
        && hides(Entry.keyBytes(entry), Entry.keyOffset(entry), Entry.keyLength(entry));
  }

  /**
   * Whether an entry is left over from a slot that has moved away, so that deleting it is invisible
   * to clients.
   */
  public boolean isLeftOver(Object entry) {
    return hides(entry) && hidden.fate() != MigratingKeys.Fate.ARRIVING;
  }

  /** Returns whether all migrating keys are counted, so that hiding them leaves DBSIZE exact. */
  public boolean isCounted() {
    return continueCount(() -> 0, 0);
  }
}
