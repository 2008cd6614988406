package io.vedette.store.keyspace;

import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.keyspace.table.EntryTable;
import io.vedette.store.keyspace.table.Segment;
import java.util.random.RandomGenerator;

/**
 * Picks a random entry. It tries random slots of the segment for a random hash until it finds an
 * occupied one; in a sparse segment, it picks the entry of a random rank.
 *
 * <p>A segment that covers more of the hash space is hit proportionally more often, although it has
 * no more slots. Rejection sampling corrects this bias.
 */
final class RandomEntry {
  /**
   * After this many expired entries in a row, random draws stop, because few live keys are left.
   */
  private static final int EXPIRED_TRIES = 1024;

  /** The number of random draws that cost more than scanning one segment. */
  private static final int SLOW_DRAWS = 4;

  private RandomEntry() {}

  static Object pick(Database database, Keyspace keyspace) {
    Object hidden = null;
    for (int i = 0; i < EXPIRED_TRIES && database.visibleSize() > 0; i++) {
      Object entry = any(database.table(), keyspace.random());
      if (keyspace.migration().hides(entry)) {
        continue;
      }
      Object unexpiredEntry = unexpiredEntry(database, entry);
      if (unexpiredEntry != null) {
        return unexpiredEntry;
      }
      hidden = entry;
    }
    // As in Redis, a replica that holds only expired keys returns one of them.
    boolean onlyHidden = hidden != null && keyspace.expiryPolicy() == ExpiryPolicy.HIDE;
    return onlyHidden ? hidden : firstLiveEntry(database, keyspace);
  }

  /** Returns a uniformly random entry. The table must not be empty. */
  private static Object any(EntryTable table, RandomGenerator random) {
    // Pick by index if the table is sparse. It keeps its directory when it shrinks, so nearly all
    // random draws would hit empty slots.
    if (table.places() > table.size() * (SLOW_DRAWS + table.segmentCount())) {
      return ranked(table, random.nextLong(table.size()));
    }
    while (true) {
      Segment segment = table.segmentOf(random.nextLong());
      if (random.nextLong() >>> 1 >>> 63 - table.weightBits(segment) != 0) {
        continue;
      }
      int slot = random.nextInt(Segment.SLOTS);
      if (segment.isUsed(slot)) {
        return segment.entry(slot);
      }
    }
  }

  /** Returns the entry at this index in iteration order. */
  private static Object ranked(EntryTable table, long rank) {
    Segment segment = table.first();
    long before = rank;
    while (before >= segment.count) {
      before -= segment.count;
      segment = table.after(segment);
    }
    return segment.ranked((int) before);
  }

  private static Object unexpiredEntry(Database database, Object entry) {
    byte[] key = Entry.keyBytes(entry);
    return database.peek(key, Entry.keyOffset(entry), Entry.keyLength(entry));
  }

  /** The fallback when most keys are expired or belong to another shard. */
  private static Object firstLiveEntry(Database database, Keyspace keyspace) {
    EntryTable table = database.table();
    for (Segment segment = table.first(); segment != null; segment = table.after(segment)) {
      for (int slot = 0; slot < Segment.SLOTS; slot++) {
        Object entry = segment.isUsed(slot) ? segment.entry(slot) : null;
        if (entry != null && !database.isExpired(entry) && !keyspace.migration().hides(entry)) {
          return entry;
        }
      }
    }
    return null;
  }
}
