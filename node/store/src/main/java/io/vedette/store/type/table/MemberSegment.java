package io.vedette.store.type.table;

import io.vedette.store.keyspace.layout.HeapLayout;
import java.util.Arrays;
import java.util.Objects;

/**
 * One segment of a {@link MemberTable}: slots with linear probing, for the entries whose hashes
 * share a prefix. Unlike a keyspace segment, it varies in size: from 4 slots, while it is the only
 * segment, up to {@link #MAX_SLOTS}.
 *
 * <p>A used slot has a tag, and either an array or an address in the table's {@link MemberSlabs}.
 */
final class MemberSegment {
  static final int MAX_SLOTS = 512;
  static final int MIN_SLOTS = 4;

  private static final int OBJECT_BYTES = 56;
  private static final int USED = 0x8000;

  /** Number of leading hash bits that all entries here share. */
  final int depth;

  /** The shared hash bits, left-aligned. */
  final long prefix;

  /**
   * The copy-on-write generation. A table may modify this segment only if its own epoch is equal.
   */
  final int epoch;

  final char[] tags;
  int count;

  /** Null until a slot needs it. */
  private byte[][] arrays;

  /** Null until a slot needs it. */
  private int[] addresses;

  MemberSegment(int depth, long prefix, int epoch, int capacity) {
    this(depth, prefix, epoch, new char[capacity]);
  }

  private MemberSegment(int depth, long prefix, int epoch, char[] tags) {
    this.depth = depth;
    this.prefix = prefix;
    this.epoch = epoch;
    this.tags = tags;
  }

  /** Returns a writable copy for a newer copy-on-write generation. */
  MemberSegment copy(int inEpoch) {
    MemberSegment copy = new MemberSegment(depth, prefix, inEpoch, tags.clone());
    copy.arrays = arrays == null ? null : arrays.clone();
    copy.addresses = addresses == null ? null : addresses.clone();
    copy.count = count;
    return copy;
  }

  static char tag(long hash) {
    return (char) (hash & 0x7fff | USED);
  }

  long heapBytes() {
    return OBJECT_BYTES
        + HeapLayout.arrayBytes(2 * capacity())
        + (arrays == null ? 0 : 16 + 8L * capacity())
        + (addresses == null ? 0 : 16 + 4L * capacity());
  }

  int capacity() {
    return tags.length;
  }

  int home(char tag) {
    return tag & tags.length - 1;
  }

  boolean isUsed(int slot) {
    return tags[slot] != 0;
  }

  /** Returns the entry of a slot if it is an array; otherwise null. */
  byte[] array(int slot) {
    return arrays == null ? null : arrays[slot];
  }

  /** Returns the address of a used slot that has no {@link #array}. */
  int address(int slot) {
    return addresses[slot];
  }

  /** Returns the entry of a used slot. An entry in a slab is returned as a new copy. */
  byte[] entry(int slot, MemberSlabs slabs) {
    byte[] array = array(slot);
    return array != null ? array : slabs.read(addresses[slot]);
  }

  /** Returns the slot of a member, or -1. */
  int find(
      long hash, MemberLayout layout, MemberSlabs slabs, byte[] member, int offset, int length) {
    char tag = tag(hash);
    int mask = tags.length - 1;
    for (int slot = (int) hash & mask; isUsed(slot); slot = slot + 1 & mask) {
      if (tags[slot] == tag) {
        byte[] bytes = array(slot);
        int from = bytes != null ? 0 : slabs.offset(addresses[slot]);
        int entryLength = bytes != null ? bytes.length : MemberSlabs.length(addresses[slot]);
        bytes = bytes != null ? bytes : slabs.chunk(addresses[slot]);
        if (layout.hasMember(bytes, from, entryLength, member, offset, length)) {
          return slot;
        }
      }
    }
    return -1;
  }

  /** Returns the slot that holds an address, or -1. */
  int findAddress(long hash, int address) {
    int mask = tags.length - 1;
    for (int slot = (int) hash & mask; isUsed(slot); slot = slot + 1 & mask) {
      if (array(slot) == null && addresses[slot] == address) {
        return slot;
      }
    }
    return -1;
  }

  /** Returns the used slot at this index in iteration order. */
  int slotOfRank(int rank) {
    int slot = 0;
    for (int before = rank; before > 0 || !isUsed(slot); slot++) {
      before -= isUsed(slot) ? 1 : 0;
    }
    return slot;
  }

  /** Limits the load factor to 7/8. One slot always stays free, so that probing terminates. */
  boolean isFull() {
    return count >= tags.length - Math.max(1, tags.length >>> 3);
  }

  /** Returns the slot for a new entry. Set its array or address, and then call {@link #occupy}. */
  int freeSlot(char tag) {
    int slot = home(tag);
    while (isUsed(slot)) {
      slot = slot + 1 & tags.length - 1;
    }
    return slot;
  }

  void occupy(int slot, char tag) {
    tags[slot] = tag;
    count++;
  }

  void setArray(int slot, byte[] entry) {
    if (arrays == null) {
      arrays = new byte[tags.length][];
    }
    arrays[slot] = entry;
  }

  void setAddress(int slot, int address) {
    if (addresses == null) {
      addresses = new int[tags.length];
    }
    addresses[slot] = address;
    if (arrays != null) {
      arrays[slot] = null;
    }
  }

  /** Frees the room for arrays if all entries are in slabs. */
  void dropUnusedArrays() {
    if (arrays != null && Arrays.stream(arrays).allMatch(Objects::isNull)) {
      arrays = null;
    }
  }

  /** Empties a slot and closes the gap in its cluster. */
  void removeAt(int slot) {
    count--;
    int mask = tags.length - 1;
    int hole = slot;
    int next = slot + 1 & mask;
    for (char tag = tags[next]; tag != 0; tag = tags[next]) {
      if ((next - home(tag) & mask) >= (next - hole & mask)) {
        tags[hole] = tag;
        setFrom(hole, this, next);
        hole = next;
      }
      next = next + 1 & mask;
    }
    tags[hole] = 0;
    if (arrays != null) {
      arrays[hole] = null;
    }
  }

  private void setFrom(int slot, MemberSegment other, int otherSlot) {
    byte[] array = other.array(otherSlot);
    if (array != null) {
      setArray(slot, array);
    } else {
      setAddress(slot, other.addresses[otherSlot]);
    }
  }

  /** Adds the entry of another segment's slot. Its tag avoids rehashing. */
  private void addFrom(MemberSegment other, int otherSlot) {
    char tag = other.tags[otherSlot];
    int slot = freeSlot(tag);
    setFrom(slot, other, otherSlot);
    occupy(slot, tag);
  }

  /** Adds the entries of another segment, which must fit. */
  void addAll(MemberSegment other) {
    for (int i = 0; i < other.capacity(); i++) {
      if (other.isUsed(i)) {
        addFrom(other, i);
      }
    }
  }

  /** Puts each entry into one of two segments, by its next hash bit. */
  void splitInto(MemberSegment low, MemberSegment high, MemberTable table) {
    // Compute all hashes first, so that the cache misses overlap.
    long[] highSlots = new long[MAX_SLOTS / Long.SIZE];
    for (int i = 0; i < tags.length; i++) {
      if (isUsed(i)) {
        byte[] array = array(i);
        long hash = array != null ? table.hash(array) : table.hash(addresses[i]);
        highSlots[i / Long.SIZE] |= hash << depth >>> 63 << i;
      }
    }
    for (int i = 0; i < tags.length; i++) {
      if (isUsed(i)) {
        ((highSlots[i / Long.SIZE] >>> i & 1) == 0 ? low : high).addFrom(this, i);
      }
    }
  }
}
