package io.vedette.store.keyspace.table;

import io.vedette.offheap.PageMemory;
import io.vedette.store.keyspace.value.StringSlabs;
import io.vedette.store.keyspace.value.StringValue;

/**
 * Decides which strings and packed collections of one {@link EntryTable} go into off-heap slabs,
 * and frees its off-heap memory.
 */
public final class OffHeapStrings {
  /** Each slab has a partly empty block. This limits those blocks to a sixteenth of the table. */
  static final long TABLE_BYTES_PER_SLAB = 1 << 20;

  private final EntryTable table;

  /** Null until a value needs it. */
  private StringSlabs slabs;

  /** Whether the table has ever held a string with pages of its own. */
  private boolean hadPages;

  OffHeapStrings(EntryTable table) {
    this.table = table;
  }

  private boolean belongsInSlab(int length) {
    if (length < StringSlabs.MIN_BYTES) {
      return false;
    }
    long maxSlabs = table.memoryBytes() / TABLE_BYTES_PER_SLAB;
    return maxSlabs > 0
        && StringSlabs.accepts(length)
        && (slabs == null || slabs.hasSlabFor(length, maxSlabs));
  }

  /** Creates the entry of a string, which the caller must put into the table at once. */
  public Object newEntry(
      byte[] key, int offset, int length, byte[] value, int at, int bytes, long expiresAtMs) {
    if (!belongsInSlab(bytes)) {
      return PackedEntry.ofBytes(table.slabs, key, offset, length, value, at, bytes, expiresAtMs);
    }
    return Entry.of(key, offset, length, slabs().store(value, at, bytes), expiresAtMs);
  }

  private StringSlabs slabs() {
    if (slabs == null) {
      slabs = new StringSlabs();
    }
    return slabs;
  }

  /** Returns the object that a segment keeps for an entry that is too long for a heap slab. */
  Object toStored(Object entry) {
    if (!(entry instanceof byte[] packed)) {
      return entry;
    }
    return OffHeapEntry.accepts(packed) && belongsInSlab(packed.length)
        ? new OffHeapEntry(packed, slabs())
        : table.slabs.unshared(packed);
  }

  /** See {@link StringSlabs#spareBytes}. */
  public long spareBytes() {
    return slabs == null ? 0 : slabs.spareBytes();
  }

  void onStored(ObjectEntry entry) {
    hadPages |= hasPages(entry);
  }

  private static boolean hasPages(Object entry) {
    return Entry.stringValue(entry) instanceof StringValue string && string.pages() != null;
  }

  /** Frees the memory of a discarded table in the background. */
  void release() {
    if (slabs != null) {
      PageMemory.releaseLater(slabs::release);
    }
    if (hadPages) {
      PageMemory.releaseLater(this::releasePages);
    }
  }

  private void releasePages() {
    for (Segment segment = table.first(); segment != null; segment = table.after(segment)) {
      for (Object entry : segment.objects) {
        if (hasPages(entry)) {
          Entry.end(entry);
        }
      }
    }
  }
}
