package io.vedette.store.keyspace.table;

import io.vedette.store.keyspace.layout.ArraySource;
import io.vedette.store.keyspace.layout.HeapLayout;
import java.util.Arrays;

/**
 * The slots of a {@link Segment} and access to their entries. A slot is one word: a 16-bit tag and
 * an address, or zero if it is empty. The address is a {@linkplain SlabAllocator slab address} or,
 * if its length is zero, an index into the segment's array of entry objects.
 */
public abstract class EntrySlots {
  static final int TAG_BITS = Character.SIZE;

  private static final int CACHE_LINE_BYTES = 64;
  private static final Object[] NO_OBJECTS = {};

  final long[] words;
  final SlabAllocator slabs;

  /** The entries that are not in a heap slab, and {@link OffHeapEntry} objects. Others are null. */
  Object[] objects = NO_OBJECTS;

  /** All elements of {@link #objects} before this index are in use. */
  private int firstFreeObject;

  EntrySlots(long[] words, SlabAllocator slabs) {
    this.words = words;
    this.slabs = slabs;
  }

  public final char tagAt(int slot) {
    return (char) words[slot];
  }

  public final boolean isUsed(int slot) {
    return words[slot] != 0;
  }

  final long address(int slot) {
    return words[slot] >>> TAG_BITS;
  }

  static boolean isInSlab(long address) {
    return SlabAllocator.length(address) != 0;
  }

  private Object storedAt(long address) {
    return objects[(int) SlabAllocator.cell(address)];
  }

  /** Returns an entry that is not in a heap slab. If it is off-heap, it lacks the value. */
  private Object objectAt(long address) {
    Object stored = storedAt(address);
    return stored instanceof OffHeapEntry offHeap ? offHeap.head() : stored;
  }

  /** Returns the entry of a used slot if it is an object; null if it is in any slab. */
  public final Object object(int slot) {
    long address = address(slot);
    return isInSlab(address) || storedAt(address) instanceof OffHeapEntry
        ? null
        : storedAt(address);
  }

  /** Returns the entry of a used slot. An entry in a slab is returned as a new copy. */
  public final Object entry(int slot) {
    return read(address(slot), ArraySource.NEW);
  }

  /** Like {@link #entry}, but copies into a {@linkplain SlabAllocator#buffer shared buffer}. */
  public final Object entryInBuffer(int slot) {
    return read(address(slot), slabs);
  }

  private Object read(long address, ArraySource arrays) {
    if (isInSlab(address)) {
      return slabs.read(address, arrays.buffer(SlabAllocator.length(address)));
    }
    Object stored = storedAt(address);
    return stored instanceof OffHeapEntry offHeap
        ? offHeap.read(arrays.buffer(offHeap.length()))
        : stored;
  }

  /** Like {@link #entryInBuffer}, but only the key, the expiry and the access clock are valid. */
  public final Object headInBuffer(int slot) {
    long address = address(slot);
    if (!isInSlab(address)) {
      return objectAt(address);
    }
    int start = slabs.offset(address);
    int length = PackedEntry.valueOffset(slabs.chunk(address), start) - start;
    return slabs.read(address, slabs.buffer(length));
  }

  /** Returns the length of a used slot's entry; -1 if it is not packed. */
  final int packedLength(int slot) {
    long address = address(slot);
    if (isInSlab(address)) {
      return SlabAllocator.length(address);
    }
    Object stored = storedAt(address);
    if (stored instanceof OffHeapEntry offHeap) {
      return offHeap.length();
    }
    return stored instanceof byte[] packed ? packed.length : -1;
  }

  final boolean hasKey(int slot, byte[] key, int offset, int length) {
    long address = address(slot);
    return isInSlab(address)
        ? PackedEntry.hasKey(slabs.chunk(address), slabs.offset(address), key, offset, length)
        : Entry.hasKey(objectAt(address), key, offset, length);
  }

  public final byte[] copyKey(int slot) {
    long address = address(slot);
    return isInSlab(address)
        ? PackedEntry.copyKey(slabs.chunk(address), slabs.offset(address))
        : Entry.copyKey(objectAt(address));
  }

  public final long hash(long seed, int slot) {
    long address = address(slot);
    return isInSlab(address)
        ? PackedEntry.hash(seed, slabs.chunk(address), slabs.offset(address))
        : Entry.hash(seed, objectAt(address));
  }

  public final long expiresAtMs(int slot) {
    long address = address(slot);
    return isInSlab(address)
        ? PackedEntry.expiresAtMs(slabs.chunk(address), slabs.offset(address))
        : Entry.expiresAtMs(objectAt(address));
  }

  /** See {@link Entry#earliestFieldExpiryMs}. */
  public final long earliestFieldExpiryMs(int slot) {
    long address = address(slot);
    return isInSlab(address)
        ? PackedEntry.earliestFieldExpiryMs(slabs.chunk(address), slabs.offset(address))
        : Entry.earliestFieldExpiryMs(objectAt(address));
  }

  public final int accessClock(int slot) {
    long address = address(slot);
    return isInSlab(address)
        ? PackedEntry.accessClock(slabs.chunk(address), slabs.offset(address))
        : Entry.accessClock(objectAt(address));
  }

  public final void recordAccess(int slot, AccessClock clock) {
    long address = address(slot);
    if (isInSlab(address)) {
      byte[] chunk = slabs.chunk(address);
      int at = slabs.offset(address);
      PackedEntry.setAccessClock(chunk, at, clock.used(PackedEntry.accessClock(chunk, at)));
    } else {
      Object entry = objectAt(address);
      Entry.setAccessClock(entry, clock.used(Entry.accessClock(entry)));
    }
  }

  /** Returns the entry's last accounted size, without inspecting the value. */
  public final long accountedBytes(int slot) {
    int length = packedLength(slot);
    return length < 0 ? ((ObjectEntry) object(slot)).accountedBytes : HeapLayout.arrayBytes(length);
  }

  /** Loads the start of an entry into the CPU cache. The result has no meaning. */
  public final int prefetch(int slot) {
    long address = address(slot);
    if (!isInSlab(address)) {
      return objectAt(address) instanceof byte[] packed ? packed[0] : 0;
    }
    byte[] chunk = slabs.chunk(address);
    int at = slabs.offset(address);
    int last = SlabAllocator.length(address) - 1;
    return chunk[at]
        + chunk[at + Math.min(last, CACHE_LINE_BYTES)]
        + chunk[at + Math.min(last, 2 * CACHE_LINE_BYTES)];
  }

  /** Stores an entry for a new slot and returns its address. A small packed entry is copied. */
  final long store(Object entry) {
    if (SlabAllocator.accepts(entry)) {
      byte[] packed = (byte[]) entry;
      long address = slabs.allocate(packed.length);
      slabs.write(address, packed);
      return address;
    }
    return storeObject(slabs.offHeap.toStored(entry));
  }

  private long storeObject(Object stored) {
    int index = firstFreeObject;
    while (index < objects.length && objects[index] != null) {
      index++;
    }
    if (index == objects.length) {
      objects = Arrays.copyOf(objects, index + index / 2 + 2);
    }
    objects[index] = stored;
    firstFreeObject = index + 1;
    return SlabAllocator.address(index, 0);
  }

  /** Frees an address that no slot holds any more. */
  final void release(long address) {
    if (isInSlab(address)) {
      slabs.release(address);
    } else {
      int index = (int) SlabAllocator.cell(address);
      replaceObject(index, null);
      firstFreeObject = Math.min(firstFreeObject, index);
    }
  }

  private void replaceObject(int index, Object stored) {
    if (objects[index] instanceof OffHeapEntry offHeap) {
      offHeap.cell().end();
    }
    objects[index] = stored;
  }

  /** Replaces the entry of a used slot, in the same cell if it has the same size class. */
  final void set(int slot, Object entry) {
    long old = address(slot);
    if (!isInSlab(old)
        && storedAt(old) instanceof OffHeapEntry offHeap
        && entry instanceof byte[] packed
        && offHeap.tryOverwrite(packed)) {
      return;
    }
    if (isInSlab(old)
        && entry instanceof byte[] packed
        && SlabAllocator.sizeClass(packed.length)
            == SlabAllocator.sizeClass(SlabAllocator.length(old))) {
      long address = SlabAllocator.address(SlabAllocator.cell(old), packed.length);
      slabs.write(address, packed);
      setAddress(slot, address);
    } else if (!isInSlab(old) && !SlabAllocator.accepts(entry)) {
      replaceObject((int) SlabAllocator.cell(old), slabs.offHeap.toStored(entry));
    } else {
      setAddress(slot, store(entry));
      release(old);
    }
  }

  final void setAddress(int slot, long address) {
    words[slot] = address << TAG_BITS | tagAt(slot);
  }

  /** Takes over an address of another segment of the same table, and returns the new address. */
  final long adopt(EntrySlots from, long address) {
    return isInSlab(address) ? address : storeObject(from.storedAt(address));
  }
}
