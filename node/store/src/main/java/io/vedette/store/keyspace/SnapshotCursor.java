package io.vedette.store.keyspace;

import io.vedette.store.keyspace.table.EntryTable;
import io.vedette.store.keyspace.table.Segment;
import io.vedette.store.keyspace.table.TableSnapshot;
import io.vedette.store.keyspace.value.Value;
import java.util.ArrayList;
import java.util.List;

/**
 * Iterates incrementally over a point-in-time snapshot of the whole keyspace while writes continue.
 *
 * <p>The cursor advances segment by segment. A write to an entry that has not been visited first
 * passes that entry to the snapshot, and the cursor skips it later. The data is therefore never
 * copied, and a write pays only for the entry that it changes. If a database is flushed or swapped,
 * the snapshot keeps its previous content.
 */
public final class SnapshotCursor implements TableSnapshot {
  private record Source(int database, EntryTable table) {}

  private final Keyspace keyspace;
  private final SnapshotConsumer consumer;
  private final long entriesTotal;
  private final List<Source> sources = new ArrayList<>();
  private int sourceIndex;
  private long nextPrefix;
  private boolean closed;
  private long handedOver;

  /** The size of the flushed tables that only this snapshot still reads. */
  private long flushedBytes;

  /** The remaining byte budget of the current {@link #walk}. */
  private long bytesLeft;

  /** Keeps the reads of {@link #touch} from being optimized away. */
  int touched;

  SnapshotCursor(Keyspace keyspace, List<Database> all, long number, SnapshotConsumer consumer) {
    this.keyspace = keyspace;
    this.consumer = consumer;
    long total = 0;
    for (Database database : all) {
      EntryTable table = database.table();
      if (table.size() > 0) {
        sources.add(new Source(database.index(), table));
        total += table.size();
        table.freeze(this, database.index(), number);
      }
    }
    this.entriesTotal = total;
  }

  /** Returns the total number of entries in the snapshot. */
  public long entriesTotal() {
    return entriesTotal;
  }

  /** Returns the number of entries passed to the consumer so far. */
  public long entriesDone() {
    return handedOver;
  }

  /**
   * Passes entries to the consumer until either limit is reached. It may exceed {@code maxEntries}
   * by {@link Segment#MAX_ENTRIES}, and {@code maxBytes} by one entry.
   *
   * @param maxBytes the limit on the entries' memory size
   * @return whether entries remain; if false, the snapshot is complete and closed
   */
  public boolean walk(int maxEntries, long maxBytes) {
    long until = handedOver + Math.max(1, maxEntries);
    bytesLeft = Math.max(1, maxBytes);
    while (!closed && handedOver < until && bytesLeft > 0) {
      if (sourceIndex == sources.size()) {
        close();
        break;
      }
      EntryTable table = sources.get(sourceIndex).table();
      Segment segment = table.segmentOf(nextPrefix);
      if (!table.handOver(segment)) {
        break;
      }
      Segment next = table.after(segment);
      if (next == null && consumer.hasWaiting()) {
        // Keep the table frozen: it must report changes to the queued values until they are
        // written.
        break;
      } else if (next == null) {
        flushedBytes -= table.isReleased() ? table.memoryBytes() : 0;
        table.thaw();
        sources.set(sourceIndex++, null);
        nextPrefix = 0;
      } else {
        nextPrefix = next.prefix;
      }
    }
    return !closed;
  }

  /** Ends the snapshot, complete or not; the next one may begin. */
  public void close() {
    if (!closed) {
      closed = true;
      for (Source source : sources.subList(sourceIndex, sources.size())) {
        source.table().thaw();
      }
      sources.clear();
      flushedBytes = 0;
      keyspace.onSnapshotClosed(this);
    }
  }

  public boolean isClosed() {
    return closed;
  }

  /** Returns the size of the flushed tables that stay in memory until the cursor has read them. */
  public long flushedBytes() {
    return flushedBytes;
  }

  @Override
  public void onFlushed(EntryTable table) {
    flushedBytes += table.memoryBytes();
  }

  /** See {@link SnapshotConsumer#onValueChanged}. */
  @Override
  public void onValueChanged(Value value, long oldBytes, long newBytes) {
    consumer.onValueChanged(value, oldBytes, newBytes);
  }

  /** See {@link SnapshotConsumer#onValueConverted}. */
  @Override
  public void onValueConverted(Value before, Value after) {
    consumer.onValueConverted(before, after);
  }

  /** Passes an entry to the consumer before it is modified. */
  @Override
  public void take(int database, Object entry) {
    consumer.entry(database, entry);
    handedOver++;
  }

  /**
   * Passes a segment's remaining entries to the consumer, within the byte budget.
   *
   * @return whether the segment is done; otherwise the segment records the progress
   */
  @Override
  public boolean take(int database, Segment segment, long number) {
    touch(segment);
    for (int slot = 0; slot < Segment.SLOTS; slot++) {
      if (segment.isUsed(slot) && !segment.isTaken(slot, number)) {
        if (bytesLeft <= 0) {
          segment.markTakenBefore(slot, number);
          return false;
        }
        bytesLeft -= segment.accountedBytes(slot);
        consumer.entry(database, segment.entryInBuffer(slot));
        handedOver++;
      }
    }
    return true;
  }

  /** Prefetches a segment's entries, so that their cache misses overlap. */
  private void touch(Segment segment) {
    int sum = 0;
    for (int slot = 0; slot < Segment.SLOTS; slot++) {
      sum += segment.isUsed(slot) ? segment.prefetch(slot) : 0;
    }
    touched = sum;
  }
}
