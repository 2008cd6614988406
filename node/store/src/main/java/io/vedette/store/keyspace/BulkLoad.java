package io.vedette.store.keyspace;

import io.vedette.protocol.resp.Decimal;
import io.vedette.store.keyspace.table.EntryTable;
import io.vedette.store.keyspace.table.PackedEntry;
import io.vedette.store.keyspace.table.Segment;
import io.vedette.store.keyspace.value.PackableValue;
import io.vedette.store.keyspace.value.StringSlabs;
import java.util.Arrays;

/**
 * Inserts many small entries in batches into a database that has no watchers yet. A table with
 * millions of entries exceeds the CPU caches, so each separate insertion would stall on several
 * cache misses. This class prefetches the slots of a whole batch, so that the misses overlap.
 *
 * <p>The entries are in the database after {@link #flush}.
 */
public final class BulkLoad {
  private static final int BATCH = 128;

  private final Keyspace keyspace;
  private final Database database;
  private final long[] hashes = new long[BATCH];
  private final byte[][] entries = new byte[BATCH][];
  private final Segment[] segments = new Segment[BATCH];
  private int count;

  /** Keeps the reads of the look-ahead from being optimized away. */
  private int touched;

  public BulkLoad(Keyspace keyspace, int database) {
    this.keyspace = keyspace;
    this.database = keyspace.database(database);
  }

  /** Like {@link Database#putString}, but does not support {@link Database#KEEP_EXPIRY}. */
  public void putString(
      byte[] key, int offset, int length, byte[] value, int at, int bytes, long expiresAtMs) {
    if (bytes >= StringSlabs.MIN_BYTES) {
      flush();
      database.putString(key, offset, length, value, at, bytes, expiresAtMs);
      return;
    }
    byte[] entry =
        Decimal.isLong(value, at, bytes)
            ? PackedEntry.ofInteger(
                key, offset, length, Decimal.parse(value, at, bytes), expiresAtMs)
            : PackedEntry.ofBytes(key, offset, length, value, at, bytes, expiresAtMs);
    put(database.table().hash(key, offset, length), entry);
  }

  /** Adds a packed collection with an optional expiry. */
  public void putPacked(byte[] key, int offset, int length, PackableValue value, long expiresAtMs) {
    byte[] bytes = value.bytes();
    int from = value.from();
    put(
        database.table().hash(key, offset, length),
        PackedEntry.ofForm(value.form(), key, offset, length, bytes, from, expiresAtMs));
  }

  private void put(long hash, byte[] entry) {
    hashes[count] = hash;
    entries[count] = entry;
    if (++count == BATCH) {
      flush();
    }
  }

  /** Inserts the buffered entries into the database. */
  public void flush() {
    EntryTable table = database.table();
    lookAhead(table);
    int clock = keyspace.accessClock().fresh();
    for (int i = 0; i < count; i++) {
      byte[] entry = entries[i];
      PackedEntry.setAccessClock(entry, 0, clock);
      // Look the segment up again, because an earlier insertion may have split it.
      Segment segment = table.segmentOf(hashes[i]);
      int slot =
          segment.find(
              hashes[i], entry, PackedEntry.keyOffset(entry), PackedEntry.keyLength(entry));
      if (slot < 0) {
        table.add(hashes[i], entry);
      } else {
        table.replace(segment, slot, entry);
      }
    }
    Arrays.fill(entries, 0, count, null);
    count = 0;
  }

  private void lookAhead(EntryTable table) {
    for (int i = 0; i < count; i++) {
      segments[i] = table.segmentOf(hashes[i]);
    }
    int sum = 0;
    for (int i = 0; i < count; i++) {
      Segment segment = segments[i];
      int home = (int) hashes[i] & Segment.MASK;
      sum += segment.tagAt(home) + segment.count;
    }
    touched += sum;
    Arrays.fill(segments, 0, count, null);
  }
}
