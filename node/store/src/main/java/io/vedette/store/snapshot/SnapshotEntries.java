package io.vedette.store.snapshot;

import io.vedette.store.keyspace.SnapshotConsumer;
import io.vedette.store.keyspace.layout.SplitBytes;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.keyspace.table.ObjectEntry;
import io.vedette.store.keyspace.table.PackedEntry;
import io.vedette.store.keyspace.value.StringValue;
import io.vedette.store.keyspace.value.Value;
import io.vedette.store.type.Types;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * Passes the entries of a snapshot to an output. A large value is frozen when it is received and
 * written in pieces later. Entries that arrive between two pieces are queued, because entries must
 * not interleave. Queued small values are copied, because an entry is valid only during the call.
 */
final class SnapshotEntries implements SnapshotConsumer {
  /** Values up to this size, and strings, are written at once instead of in pieces. */
  static final int MAX_WHOLE_BYTES = 64 * 1024;

  /**
   * If the queue exceeds this size, the current large value is written to its end. This bounds
   * memory usage even if the snapshot's reader stalls.
   */
  static final long MAX_WAITING_BYTES = 64L << 20;

  /** The size of the pieces in which a large value is written. */
  private static final int PART_BYTES = 64 * 1024;

  /** An entry in the queue. */
  private static final class Waiting {
    final EntryOutput.Pieces value;

    /** The large value that shares memory with {@link #value}; null for a copy of a small one. */
    Value live;

    /** The size when it was queued. */
    long bytes;

    /** The bytes that writes have replaced in a large value since it was queued. */
    long replacedBytes;

    /** The last {@link Value#clonedBytes} that {@link #replacedBytes} includes. */
    long clonedBytes;

    boolean isRemoved;
    boolean isOffHeap;

    Waiting(EntryOutput out, int database, Object entry, Value value) {
      this.value = out.freeze(database, Entry.copyKey(entry), Entry.expiresAtMs(entry), value);
      this.bytes = Entry.memoryBytes(entry);
    }

    long retainedBytes() {
      return isRemoved ? bytes : Math.min(bytes, replacedBytes);
    }
  }

  private final EntryOutput out;
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
  private final Map<Value, Waiting> largeValues = new IdentityHashMap<>();
  private long waitingBytes;
  private long retainedBytes;

  /** The value that is being written in pieces; null between entries. */
  private Waiting current;

  SnapshotEntries(EntryOutput out) {
    this.out = out;
  }

  @Override
  public void entry(int inDatabase, Object entry) {
    if (isLarge(entry)) {
      Value live = ((ObjectEntry) entry).value();
      Waiting large = new Waiting(out, inDatabase, entry, live);
      large.live = live;
      large.clonedBytes = live.clonedBytes();
      large.isOffHeap = live instanceof StringValue string && string.pages() != null;
      largeValues.put(live, large);
      waiting.add(large);
      return;
    }
    if (current == null) {
      out.write(inDatabase, entry);
      return;
    }
    Waiting copy = new Waiting(out, inDatabase, entry, preserved(entry));
    waitingBytes += copy.bytes;
    waiting.addFirst(copy);
    if (waitingBytes > MAX_WAITING_BYTES) {
      while (waitingBytes > 0) {
        writeWaiting(Integer.MAX_VALUE);
      }
    }
  }

  private static boolean isLarge(Object entry) {
    return entry instanceof ObjectEntry object
        && !(object.value() instanceof StringValue string && !string.isLarge())
        && object.value().memoryBytes() > MAX_WHOLE_BYTES;
  }

  @Override
  public void onValueChanged(Value value, long oldBytes, long newBytes) {
    Waiting large = largeValues.isEmpty() ? null : largeValues.get(value);
    if (large == null) {
      return;
    }
    retainedBytes -= large.retainedBytes();
    large.isRemoved = newBytes == 0;
    if (oldBytes > 0 && newBytes > 0) {
      large.replacedBytes += Math.max(0, oldBytes - newBytes) + overwrittenBytes(large, newBytes);
      large.replacedBytes += value.clonedBytes() - large.clonedBytes;
      large.clonedBytes = value.clonedBytes();
    }
    retainedBytes += large.retainedBytes();
  }

  @Override
  public void onValueConverted(Value before, Value after) {
    Waiting large = largeValues.remove(before);
    if (large != null) {
      large.live = after;
      large.clonedBytes = after.clonedBytes();
      largeValues.put(after, large);
    }
  }

  /**
   * Estimates the bytes that one write replaces: an average element of a collection, or the part of
   * a string that is copied on write.
   */
  private static long overwrittenBytes(Waiting large, long valueBytes) {
    if (large.live instanceof StringValue) {
      return large.isOffHeap ? large.bytes : SplitBytes.PIECE_BYTES;
    }
    return valueBytes / Math.max(1, large.live.elements());
  }

  /** Returns a copy of a small entry's value that later writes do not affect. */
  private static Value preserved(Object entry) {
    if (entry instanceof byte[] packed) {
      if (!PackedEntry.isString(packed)) {
        return Types.value(packed.clone());
      }
      byte[] text =
          PackedEntry.isInteger(packed)
              ? decimal(PackedEntry.integer(packed))
              : Arrays.copyOfRange(packed, PackedEntry.valueOffset(packed), packed.length);
      return new StringValue(text, text.length);
    }
    Value value = ((ObjectEntry) entry).value();
    return value instanceof StringValue ? value.copy() : value;
  }

  static byte[] decimal(long number) {
    return Long.toString(number).getBytes(StandardCharsets.US_ASCII);
  }

  @Override
  public boolean hasWaiting() {
    return current != null || !waiting.isEmpty();
  }

  /** Returns the memory used by the queued copies. */
  long waitingBytes() {
    return waitingBytes;
  }

  /** Returns the memory of the queued large values that the keyspace no longer shares. */
  long retainedBytes() {
    return retainedBytes;
  }

  /** Writes about {@code maxBytes} of the queued data. */
  void writeWaiting(long maxBytes) {
    int budget = Math.clamp(maxBytes, 1, PART_BYTES);
    if (current == null) {
      current = waiting.poll();
      waitingBytes -= current.live == null ? current.bytes : 0;
    }
    if (!current.value.writeSome(budget)) {
      largeValues.remove(current.live);
      retainedBytes -= current.retainedBytes();
      current = null;
    }
  }
}
