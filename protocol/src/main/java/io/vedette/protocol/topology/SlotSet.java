package io.vedette.protocol.topology;

import io.vedette.protocol.slot.Slots;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.IntConsumer;

/** An immutable set of hash slots, such as the slots of a shard or of a slot migration. */
public final class SlotSet {
  public static final SlotSet NONE = new SlotSet(new BitSet());

  private final BitSet slots;

  private SlotSet(BitSet slots) {
    this.slots = slots;
  }

  /** The {@code index}-th of {@code count} ranges that split all slots as evenly as possible. */
  public static SlotSet even(int index, int count) {
    return of(List.of(SlotRange.even(index, count)));
  }

  public static SlotSet of(List<SlotRange> ranges) {
    BitSet slots = new BitSet();
    ranges.forEach(range -> slots.set(range.first(), range.last() + 1));
    return new SlotSet(slots);
  }

  /**
   * Parses the result of {@link #toString}.
   *
   * @throws IllegalArgumentException if the text is malformed
   */
  public static SlotSet parse(String text) {
    List<SlotRange> ranges = new ArrayList<>();
    for (String range : text.isEmpty() ? new String[0] : text.split(",", -1)) {
      int dash = range.indexOf('-');
      if (dash < 0) {
        throw new IllegalArgumentException("'" + range + "' is not a valid slot range");
      }
      ranges.add(
          new SlotRange(
              Integer.parseInt(range.substring(0, dash)),
              Integer.parseInt(range.substring(dash + 1))));
    }
    return of(ranges);
  }

  /** Whether each slot is in exactly one of the sets. */
  public static boolean isPartition(List<SlotSet> sets) {
    return sets.stream().mapToInt(SlotSet::size).sum() == Slots.COUNT
        && sets.stream().reduce(NONE, SlotSet::with).size() == Slots.COUNT;
  }

  public boolean contains(int slot) {
    return slots.get(slot);
  }

  /** Returns the first slot of this set that is not below {@code from}; -1 if there is none. */
  public int next(int from) {
    return slots.nextSetBit(from);
  }

  public boolean isEmpty() {
    return slots.isEmpty();
  }

  public int size() {
    return slots.cardinality();
  }

  public SlotSet with(SlotSet others) {
    BitSet all = (BitSet) slots.clone();
    all.or(others.slots);
    return new SlotSet(all);
  }

  public SlotSet without(SlotSet others) {
    BitSet rest = (BitSet) slots.clone();
    rest.andNot(others.slots);
    return new SlotSet(rest);
  }

  public boolean intersects(SlotSet others) {
    return slots.intersects(others.slots);
  }

  /** Returns the subset from {@code first} to {@code last}, inclusive. */
  public SlotSet between(int first, int last) {
    BitSet chosen = (BitSet) slots.clone();
    chosen.clear(0, first);
    chosen.clear(last + 1, SlotRange.SLOTS);
    return new SlotSet(chosen);
  }

  /** Adds these slots to a bit set; returns false if it already contained any of them. */
  boolean addTo(BitSet others) {
    boolean isNew = !others.intersects(slots);
    others.or(slots);
    return isNew;
  }

  /** Returns the highest {@code count} slots, or all if there are fewer. */
  public SlotSet last(int count) {
    BitSet chosen = new BitSet();
    int slot = slots.length();
    for (int i = 0; i < count && slot > 0; i++) {
      slot = slots.previousSetBit(slot - 1);
      if (slot < 0) {
        break;
      }
      chosen.set(slot);
    }
    return new SlotSet(chosen);
  }

  public void forEach(IntConsumer action) {
    slots.stream().forEach(action);
  }

  /** Returns the slots as maximal contiguous ranges, in ascending order. */
  public List<SlotRange> ranges() {
    List<SlotRange> ranges = new ArrayList<>();
    int first = slots.nextSetBit(0);
    while (first >= 0) {
      int end = slots.nextClearBit(first);
      ranges.add(new SlotRange(first, end - 1));
      first = slots.nextSetBit(end);
    }
    return ranges;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SlotSet set && set.slots.equals(slots);
  }

  @Override
  public int hashCode() {
    return Objects.hashCode(slots);
  }

  /** {@code first-last}, with commas between the ranges; empty if there are none. */
  @Override
  public String toString() {
    return String.join(",", ranges().stream().map(SlotRange::toString).toList());
  }
}
