package io.vedette.store.keyspace.table;

/**
 * Counts a table's keys in a set of hash slots. An incremental scan in hash order counts the
 * existing keys, and every change to the range already scanned is counted too. The count is exact
 * from the end of the scan onward.
 */
public final class SlotCount {
  private final MigratingKeys which;
  private long keys;

  /** Keys with an unsigned hash below this value have been counted. */
  private long passed;

  private boolean complete;

  /**
   * @param complete whether the table has no entry yet
   */
  public SlotCount(MigratingKeys which, boolean complete) {
    this.which = which;
    this.complete = complete;
  }

  public long keys() {
    return keys;
  }

  public boolean isComplete() {
    return complete;
  }

  /** Records that an entry was added (1) or removed (-1). */
  void changed(long hash, Object entry, int by) {
    if ((complete || isPassed(hash)) && which.has(entry)) {
      keys += by;
    }
  }

  private boolean isPassed(long hash) {
    return Long.compareUnsigned(hash, passed) < 0;
  }

  /** Counts the next segment of the table. */
  public void step(EntryTable table) {
    Segment segment = table.segmentOf(passed);
    for (int slot = 0; slot < Segment.SLOTS; slot++) {
      Object entry = segment.isUsed(slot) ? segment.entryInBuffer(slot) : null;
      // A merged segment may contain entries that were already counted.
      if (entry != null
          && which.has(entry)
          && (segment.prefix == passed || !isPassed(Entry.hash(table.seed, entry)))) {
        keys++;
      }
    }
    Segment next = table.after(segment);
    if (next == null) {
      complete = true;
    } else {
      passed = next.prefix;
    }
  }
}
