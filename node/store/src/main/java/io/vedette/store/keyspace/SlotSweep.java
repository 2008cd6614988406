package io.vedette.store.keyspace;

import io.vedette.protocol.topology.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Incrementally deletes all keys of a set of hash slots. They count neither as expired nor as
 * evicted. The sweep is idempotent and depends only on the keys that exist, so a new one can finish
 * the work, for example after a restart.
 */
public final class SlotSweep {
  /** Hears of what was deleted. */
  @FunctionalInterface
  public interface Listener {
    /** These keys of one database are gone. */
    void deleted(int database, List<byte[]> keys);
  }

  /** Segments without a find between two looks at the clock. */
  private static final int SEGMENTS_PER_CHECK = 8;

  private final Keyspace keyspace;
  private final MigratingKeys which;
  private final Listener listener;
  private int database;
  private long prefix;
  private long deleted;
  private long exchanges;

  /** Whether the walk under way, or the last one, has found a key. */
  private boolean found;

  private boolean done;

  /** Begins at the first database. */
  public SlotSweep(Keyspace keyspace, SlotSet slots, Listener listener) {
    this.keyspace = keyspace;
    this.which = new MigratingKeys(slots, MigratingKeys.Fate.LEFT);
    this.listener = listener;
    this.exchanges = keyspace.exchanges();
  }

  /** Whether a whole walk has found nothing. */
  public boolean isDone() {
    return done;
  }

  /** How many keys it has deleted. */
  public long deleted() {
    return deleted;
  }

  /**
   * Goes on for some time, and at most a segment more.
   *
   * @param nanoTime a monotonic clock
   */
  public void run(LongSupplier nanoTime, long budgetNs) {
    long deadline = nanoTime.getAsLong() + budgetNs;
    int untilCheck = SEGMENTS_PER_CHECK;
    while (!done) {
      if (exchanges != keyspace.exchanges()) {
        // What was in another database a moment ago may be in one that was walked.
        exchanges = keyspace.exchanges();
        restart();
      }
      untilCheck -= step() ? SEGMENTS_PER_CHECK : 1;
      if (untilCheck <= 0) {
        untilCheck = SEGMENTS_PER_CHECK;
        if (nanoTime.getAsLong() - deadline >= 0) {
          return;
        }
      }
    }
  }

  private void restart() {
    database = 0;
    prefix = 0;
    found = false;
  }

  /** Visits a segment; says whether it had such keys. */
  private boolean step() {
    Database current = keyspace.existing(database);
    boolean any = false;
    Segment next = null;
    if (current != null && current.size() > 0) {
      any = sweep(current, current.table().segmentOf(prefix));
      // Deleting may have merged the segment with its buddy.
      next = current.table().after(current.table().segmentOf(prefix));
    }
    found |= any;
    prefix = next == null ? 0 : next.prefix;
    if (next == null && ++database == keyspace.databases()) {
      done = !found;
      restart();
    }
    return any;
  }

  private boolean sweep(Database current, Segment segment) {
    List<Object> entries = new ArrayList<>();
    for (Object entry : segment.slots) {
      if (entry != null && which.has(entry)) {
        entries.add(entry);
      }
    }
    if (entries.isEmpty()) {
      return false;
    }
    List<byte[]> keys = new ArrayList<>(entries.size());
    for (Object entry : entries) {
      keys.add(Entry.copyKey(entry));
      EntryTable table = current.table();
      long hash = Entry.hash(table.seed, entry);
      Segment home = table.segmentOf(hash);
      keyspace.arrays().recycle(current.drop(home, home.indexOf(hash, entry)));
    }
    deleted += keys.size();
    listener.deleted(current.index(), keys);
    return true;
  }
}
