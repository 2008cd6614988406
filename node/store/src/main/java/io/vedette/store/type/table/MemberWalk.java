package io.vedette.store.type.table;

/** Iterates over a {@link MemberTable}. */
public final class MemberWalk {
  private final MemberSegment[] directory;
  private final int shift;
  private MemberSegment segment;
  private int nextSegment;
  private int nextSlot;

  MemberWalk(MemberSegment[] directory, int shift) {
    this.directory = directory;
    this.shift = shift;
    this.segment = directory[0];
    this.nextSegment = MemberTable.span(segment, shift);
  }

  /** The next entry, read-only; null at the end. */
  public byte[] next() {
    for (; ; ) {
      byte[][] slots = segment.slots;
      while (nextSlot < slots.length) {
        byte[] entry = slots[nextSlot++];
        if (entry != null) {
          return entry;
        }
      }
      if (nextSegment >= directory.length) {
        return null;
      }
      segment = directory[nextSegment];
      nextSegment += MemberTable.span(segment, shift);
      nextSlot = 0;
    }
  }
}
