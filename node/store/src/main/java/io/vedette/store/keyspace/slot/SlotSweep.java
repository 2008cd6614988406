package io.vedette.store.keyspace.slot;

import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.table.EntryTable;
import io.vedette.store.keyspace.table.MigratingKeys;
import io.vedette.store.keyspace.table.Segment;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Incrementally deletes all keys of a set of hash slots. They count neither as expired nor as
 * evicted. The sweep is idempotent and depends only on the keys that exist, so a new one can finish
 * the work, for example after a restart.
 *
 * <p>Progress is kept per table, not per database number, so a flush or swap does not restart it.
 */
public final class SlotSweep {
  /** Is notified of deleted keys. */
  @FunctionalInterface
  public interface Listener {
    void deleted(int database, List<byte[]> keys);
  }

  /** The number of segments without a match between two checks of the time budget. */
  private static final int SEGMENTS_PER_CHECK = 8;

  private final Keyspace keyspace;
  private final MigratingKeys which;
  private final Listener listener;

  /** The tables in which a full pass has found no key. */
  private final Set<EntryTable> clean = new HashSet<>();

  /** The table of the current pass; null between passes. */
  private EntryTable table;

  /** The database that held {@link #table} at the last step. */
  private Database database;

  private long prefix;
  private long deleted;

  /** Whether the current pass has found a key. */
  private boolean found;

  private boolean done;

  public SlotSweep(Keyspace keyspace, SlotSet slots, Listener listener) {
    this.keyspace = keyspace;
    this.which = new MigratingKeys(keyspace.placement(), slots, MigratingKeys.Fate.LEFT);
    this.listener = listener;
  }

  /** Whether no database has a key of the slots. */
  public boolean isDone() {
    return done;
  }

  /** Returns the number of keys deleted so far. */
  public long deleted() {
    return deleted;
  }

  /**
   * Continues the sweep. It may exceed the time budget by one segment.
   *
   * @param nanoTime a monotonic clock
   */
  public void run(LongSupplier nanoTime, long budgetNs) {
    long deadline = nanoTime.getAsLong() + budgetNs;
    int untilCheck = SEGMENTS_PER_CHECK;
    while (!done) {
      untilCheck -= step() ? SEGMENTS_PER_CHECK : 1;
      if (untilCheck <= 0) {
        untilCheck = SEGMENTS_PER_CHECK;
        if (nanoTime.getAsLong() - deadline >= 0) {
          return;
        }
      }
    }
  }

  /**
   * Finds the table of the current pass, or begins the next pass; false if all tables are clean.
   */
  private boolean trySelectTable() {
    List<Database> remaining = keyspace.nonEmpty();
    clean.retainAll(remaining.stream().map(Database::table).collect(Collectors.toSet()));
    remaining.removeIf(each -> clean.contains(each.table()));
    if (remaining.isEmpty()) {
      return false;
    }
    database =
        remaining.stream()
            .filter(each -> each.table() == table)
            .findAny()
            .orElse(remaining.getFirst());
    if (database.table() != table) {
      table = database.table();
      prefix = 0;
      found = false;
    }
    return true;
  }

  /** Sweeps one segment; returns whether it had matching keys. */
  private boolean step() {
    if ((table == null || database.table() != table) && !trySelectTable()) {
      done = true;
      table = null;
      clean.clear();
      return false;
    }
    boolean any = sweep(database, table.segmentOf(prefix));
    found |= any;
    // Look the segment up again, because deletions may have merged it with its sibling.
    Segment next = table.after(table.segmentOf(prefix));
    if (next != null) {
      prefix = next.prefix;
    } else {
      if (!found) {
        clean.add(table);
      }
      table = null;
    }
    return any;
  }

  private boolean sweep(Database current, Segment segment) {
    List<byte[]> keys = new ArrayList<>();
    for (int slot = 0; slot < Segment.SLOTS; slot++) {
      if (segment.isUsed(slot) && which.has(segment.entryInBuffer(slot))) {
        keys.add(segment.copyKey(slot));
      }
    }
    if (keys.isEmpty()) {
      return false;
    }
    for (byte[] key : keys) {
      long hash = current.hash(key, 0, key.length);
      Segment home = current.table().segmentOf(hash);
      current.drop(home, home.find(hash, key, 0, key.length));
    }
    deleted += keys.size();
    listener.deleted(current.index(), keys);
    return true;
  }
}
