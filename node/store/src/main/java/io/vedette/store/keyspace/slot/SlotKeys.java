package io.vedette.store.keyspace.slot;

import io.vedette.protocol.topology.SlotRange;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.keyspace.table.Segment;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Counts the keys in each hash slot of database 0 and collects some keys of one slot. There is no
 * index by slot, so it scans incrementally and may miss keys that are written meanwhile.
 */
public final class SlotKeys {
  private final Keyspace keyspace;
  private final int slot;
  private final long maximum;
  private final int[] counts = new int[SlotRange.SLOTS];
  private final List<byte[]> keys = new ArrayList<>();
  private long prefix;

  /**
   * Begins a scan.
   *
   * @param slot the slot whose keys are collected
   * @param maximum the number of collected keys at which the scan ends
   */
  public SlotKeys(Keyspace keyspace, int slot, long maximum) {
    this.keyspace = keyspace;
    this.slot = slot;
    this.maximum = maximum;
  }

  /** Begins a scan that only counts keys. */
  public static SlotKeys counted(Keyspace keyspace) {
    return new SlotKeys(keyspace, -1, Long.MAX_VALUE);
  }

  /**
   * Continues the scan. It may exceed the time budget by one segment.
   *
   * @param nanoTime a monotonic clock
   * @return whether the scan is complete
   */
  public boolean run(LongSupplier nanoTime, long budgetNs) {
    keyspace.listeners().accessListener().onReadAll();
    Database database = keyspace.existing(0);
    if (database == null || database.size() == 0 || keys.size() >= maximum) {
      return true;
    }
    long deadline = nanoTime.getAsLong() + budgetNs;
    do {
      Segment segment = database.table().segmentOf(prefix);
      see(database, segment);
      Segment next = database.table().after(segment);
      if (next == null || keys.size() >= maximum) {
        return true;
      }
      prefix = next.prefix;
    } while (nanoTime.getAsLong() - deadline < 0);
    return false;
  }

  private void see(Database database, Segment segment) {
    for (int i = 0; i < Segment.SLOTS; i++) {
      Object entry = segment.isUsed(i) ? segment.entryInBuffer(i) : null;
      if (entry != null && !keyspace.migration().hides(entry) && !database.isExpired(entry)) {
        int of = Entry.slot(entry, keyspace.placement());
        counts[of]++;
        if (of == slot && keys.size() < maximum) {
          keys.add(Entry.copyKey(entry));
        }
      }
    }
  }

  /** How many keys of a slot were seen. */
  public int count(int of) {
    return counts[of];
  }

  public List<byte[]> keys() {
    return keys;
  }
}
