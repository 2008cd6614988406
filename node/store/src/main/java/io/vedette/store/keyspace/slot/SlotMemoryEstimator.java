package io.vedette.store.keyspace.slot;

import io.vedette.protocol.topology.SlotRange;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.keyspace.table.Segment;
import java.util.function.LongSupplier;

/**
 * Estimates the memory usage of each hash slot incrementally. It scans the keyspace repeatedly in
 * hash order, which is independent of slots, so a partial scan is an unbiased sample. The results
 * of earlier scans decay.
 */
public final class SlotMemoryEstimator {
  /** Each new scan reduces the weight of earlier results to a quarter. */
  private static final int DECAY_BITS = 2;

  private final Keyspace keyspace;
  private final long[] seen = new long[SlotRange.SLOTS];
  private long total;
  private int database;
  private long prefix;

  public SlotMemoryEstimator(Keyspace keyspace) {
    this.keyspace = keyspace;
  }

  /**
   * Continues the scan. It may exceed the time budget by one segment.
   *
   * @param nanoTime a monotonic clock
   * @return whether the scan is complete; the next call starts a new one
   */
  public boolean run(LongSupplier nanoTime, long budgetNs) {
    long deadline = nanoTime.getAsLong() + budgetNs;
    if (database == 0 && prefix == 0) {
      total = 0;
      for (int slot = 0; slot < seen.length; slot++) {
        seen[slot] >>= DECAY_BITS;
        total += seen[slot];
      }
    }
    do {
      Database current = keyspace.existing(database);
      Segment next = null;
      if (current != null && current.size() > 0) {
        Segment segment = current.table().segmentOf(prefix);
        see(segment);
        next = current.table().after(segment);
      }
      prefix = next == null ? 0 : next.prefix;
      if (next == null && ++database == keyspace.databases()) {
        database = 0;
        return true;
      }
    } while (nanoTime.getAsLong() - deadline < 0);
    return false;
  }

  private void see(Segment segment) {
    for (int i = 0; i < Segment.SLOTS; i++) {
      Object entry = segment.isUsed(i) ? segment.entryInBuffer(i) : null;
      if (entry != null) {
        int slot = Entry.slot(entry, keyspace.placement());
        long bytes = segment.accountedBytes(i) + Segment.BYTES / Segment.SLOTS;
        seen[slot] += bytes;
        total += bytes;
      }
    }
  }

  /** Returns a slot's weight, which is meaningful only relative to other slots. */
  public long of(int slot) {
    return seen[slot];
  }

  /** Returns the sum of {@link #of} over all slots. */
  public long total() {
    return total;
  }
}
