package io.vedette.store.type.table;

import io.vedette.store.keyspace.layout.SplitArray;

/** Iterates over a {@link MemberTable}. */
public final class MemberWalk {
  private final SplitArray<MemberSegment> directory;
  private final int shift;
  private final MemberSlabs slabs;
  private MemberSegment segment;
  private int nextSegment;
  private int nextSlot;

  MemberWalk(SplitArray<MemberSegment> directory, int shift, MemberSlabs slabs) {
    this.slabs = slabs;
    this.directory = directory;
    this.shift = shift;
    this.segment = directory.get(0);
    this.nextSegment = MemberTable.span(segment, shift);
  }

  /** The next entry, read-only; null at the end. */
  public byte[] next() {
    for (; ; ) {
      while (nextSlot < segment.capacity()) {
        int slot = nextSlot++;
        if (segment.isUsed(slot)) {
          return segment.entry(slot, slabs);
        }
      }

      if (nextSegment >= directory.length()) {
        return null;
      }
      segment = directory.get(nextSegment);
      nextSegment += MemberTable.span(segment, shift);
      nextSlot = 0;
    }
  }
}
