package io.vedette.store.keyspace.table;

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

  /** The entries that are not in a slab. Unused elements are null. */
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

  private Object objectAt(long address) {
    return objects[(int) SlabAllocator.cell(address)];
  }

  /** Returns the entry of a used slot if it is an object; null if it is in a slab. */
  public final Object object(int slot) {
    long address = address(slot);
    return isInSlab(address) ? null : objectAt(address);
  }

  /** Returns the entry of a used slot. An entry in a slab is returned as a new copy. */
  public final Object entry(int slot) {
    long address = address(slot);
    return isInSlab(address)
        ? slabs.read(address, new byte[SlabAllocator.length(address)])
        : objectAt(address);
  }

  /** Like {@link #entry}, but copies into a {@linkplain SlabAllocator#buffer shared buffer}. */
  public final Object entryInBuffer(int slot) {
    long address = address(slot);
    return isInSlab(address)
        ? slabs.read(address, slabs.buffer(SlabAllocator.length(address)))
        : objectAt(address);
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
    long address = address(slot);
    if (isInSlab(address)) {
      return HeapLayout.arrayBytes(SlabAllocator.length(address));
    }
    Object entry = objectAt(address);
    return entry instanceof ObjectEntry object ? object.accountedBytes : Entry.memoryBytes(entry);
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
    int index = firstFreeObject;
    while (index < objects.length && objects[index] != null) {
      index++;
    }
    if (index == objects.length) {
      objects = Arrays.copyOf(objects, index + index / 2 + 2);
    }
    objects[index] = entry;
    firstFreeObject = index + 1;
    return SlabAllocator.address(index, 0);
  }

  /** Frees an address that no slot holds any more. */
  final void release(long address) {
    if (isInSlab(address)) {
      slabs.release(address);
    } else {
      int index = (int) SlabAllocator.cell(address);
      objects[index] = null;
      firstFreeObject = Math.min(firstFreeObject, index);
    }
  }

  /** Replaces the entry of a used slot, in the same cell if it has the same size class. */
  final void set(int slot, Object entry) {
    long old = address(slot);
    if (isInSlab(old)
        && entry instanceof byte[] packed
        && SlabAllocator.sizeClass(packed.length)
            == SlabAllocator.sizeClass(SlabAllocator.length(old))) {
      long address = SlabAllocator.address(SlabAllocator.cell(old), packed.length);
      slabs.write(address, packed);
      setAddress(slot, address);
    } else if (!isInSlab(old) && !SlabAllocator.accepts(entry)) {
      objects[(int) SlabAllocator.cell(old)] = entry;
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
    return isInSlab(address) ? address : store(from.objectAt(address));
  }
}
