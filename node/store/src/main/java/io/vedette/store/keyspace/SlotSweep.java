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
  private int database;
  private long prefix;
  private long deleted;
  private long exchanges;

  /** Whether the current or last pass has found a key. */
  private boolean found;

  private boolean done;

  public SlotSweep(Keyspace keyspace, SlotSet slots, Listener listener) {
    this.keyspace = keyspace;
    this.which = new MigratingKeys(slots, MigratingKeys.Fate.LEFT);
    this.listener = listener;
    this.exchanges = keyspace.exchanges();
  }

  /** Whether a full pass has found no key. */
  public boolean isDone() {
    return done;
  }

  /** How many keys it has deleted. */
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
      if (exchanges != keyspace.exchanges()) {
        // A swap may have moved keys into a database that was already swept.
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

  /** Sweeps one segment; returns whether it had matching keys. */
  private boolean step() {
    Database current = keyspace.existing(database);
    boolean any = false;
    Segment next = null;
    if (current != null && current.size() > 0) {
      any = sweep(current, current.table().segmentOf(prefix));
      // Look the segment up again, because deletions may have merged it with its sibling.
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
