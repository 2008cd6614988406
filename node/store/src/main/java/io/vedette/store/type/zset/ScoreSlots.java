package io.vedette.store.type.zset;

import io.vedette.store.type.table.MemberStorage;
import java.util.Arrays;

/**
 * The ordered slots of a {@link ScoreNode}. A slot holds a score and an element, which is either a
 * {@link ScoredMember} array or an address in the {@link MemberStorage} of the set's table. A
 * search reads an element only if the scores are equal.
 */
abstract class ScoreSlots {
  private static final int ARRAY_HEADER_BYTES = 16;

  int slots;
  double[] scores;

  /** Null until a slot needs it. */
  private byte[][] arrays;

  /** Null until a slot needs it. */
  private int[] addresses;

  ScoreSlots(int capacity) {
    scores = new double[capacity];
  }

  ScoreSlots(ScoreSlots original) {
    slots = original.slots;
    scores = original.scores.clone();
    arrays = original.arrays == null ? null : original.arrays.clone();
    addresses = original.addresses == null ? null : original.addresses.clone();
  }

  final long slotBytes() {
    return (ARRAY_HEADER_BYTES + 8L * scores.length) * (arrays == null ? 1 : 2)
        + (addresses == null ? 0 : ARRAY_HEADER_BYTES + 4L * scores.length);
  }

  /** Returns the element of a slot if it is an array; otherwise null. */
  final byte[] array(int slot) {
    return arrays == null ? null : arrays[slot];
  }

  /** Returns the address of a slot that has no {@link #array}. */
  final int address(int slot) {
    return addresses[slot];
  }

  /** Returns the element of a slot. An element in a slab is returned as a new copy. */
  final byte[] element(MemberStorage storage, int slot) {
    byte[] array = array(slot);
    return array != null ? array : storage.read(addresses[slot]);
  }

  /** Compares a slot's member with a range, as unsigned bytes. */
  final int compareMember(MemberStorage storage, int slot, byte[] member, int offset, int length) {
    byte[] array = array(slot);
    byte[] bytes = array != null ? array : storage.chunk(addresses[slot]);
    int from = array != null ? 0 : storage.offset(addresses[slot]);
    int end = array != null ? array.length : from + MemberStorage.length(addresses[slot]);
    return Arrays.compareUnsigned(
        bytes, from + ScoredMember.MEMBER_AT, end, member, offset, offset + length);
  }

  /** Puts an array into a slot, or an address if the array is null. */
  final void set(int slot, byte[] array, int address) {
    if (array == null) {
      if (addresses == null) {
        addresses = new int[scores.length];
      }
      addresses[slot] = address;
    } else if (arrays == null) {
      arrays = new byte[scores.length][];
    }
    if (arrays != null) {
      arrays[slot] = array;
    }
  }

  /** Frees the room for arrays if all elements are in slabs. */
  final void dropUnusedArrays() {
    for (int slot = 0; arrays != null && slot < slots; slot++) {
      if (arrays[slot] != null) {
        return;
      }
    }
    arrays = null;
  }

  /** Inserts an element, given as for {@link #set}. */
  final void insert(int at, double score, byte[] array, int address) {
    reserve(slots + 1);
    shift(at, at + 1);
    scores[at] = score;
    set(at, array, address);
    slots++;
  }

  void removeAt(int at) {
    shift(at + 1, at);
    truncate(slots - 1);
  }

  private void shift(int from, int to) {
    System.arraycopy(scores, from, scores, to, slots - from);
    if (arrays != null) {
      System.arraycopy(arrays, from, arrays, to, slots - from);
    }
    if (addresses != null) {
      System.arraycopy(addresses, from, addresses, to, slots - from);
    }
  }

  final void truncate(int remaining) {
    if (arrays != null) {
      Arrays.fill(arrays, remaining, slots, null);
    }
    slots = remaining;
  }

  /** Appends the slots of another node from an index onward. */
  final void addAll(ScoreSlots other, int from) {
    reserve(slots + other.slots - from);
    for (int i = from; i < other.slots; i++) {
      byte[] array = other.array(i);
      scores[slots] = other.scores[i];
      set(slots++, array, array == null ? other.addresses[i] : MemberStorage.NO_ADDRESS);
    }
  }

  private void reserve(int needed) {
    if (needed > scores.length) {
      int capacity = 2 * Integer.highestOneBit(needed - 1);
      arrays = arrays == null ? null : Arrays.copyOf(arrays, capacity);
      addresses = addresses == null ? null : Arrays.copyOf(addresses, capacity);
      scores = Arrays.copyOf(scores, capacity);
    }
  }
}
