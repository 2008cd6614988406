package io.vedette.store.keyspace.table;

import java.util.function.Consumer;

/**
 * Implements SCAN on a table, in order of hash prefix and, within a segment, of home slot.
 *
 * <p>A cursor holds the prefix (up to 30 bits), the depth of the segment at that time, and the next
 * home slot. The home slot comes from hash bits that splits do not use. If the segment has split
 * since, the scan resumes at the home slot in the low half and repeats the earlier slots in the
 * high half. If it has merged with its buddy, the scan repeats the merged segment. No key is
 * skipped.
 */
public final class TableScan {
  private static final int HOME_BITS = KeyCursor.HOME_BITS;
  private static final int DEPTH_BITS = KeyCursor.DEPTH_BITS;
  private static final int PREFIX_BITS = KeyCursor.PREFIX_BITS;

  /** The minimum budget of home slots per call. The budget bounds the work on sparse tables. */
  private static final int MIN_HOMES = Segment.SLOTS;

  private static final long MAX_HOMES_PER_ENTRY = 10;
  private static final int MAX_STRIDE = 64;

  private TableScan() {}

  public static long scan(EntryTable table, long from, long count, Consumer<Object> visitor) {
    long cursor = KeyCursor.wide(from);
    long prefix = cursor >>> HOME_BITS + DEPTH_BITS << 64 - PREFIX_BITS;
    int depth = (int) (cursor >>> HOME_BITS) & (1 << DEPTH_BITS) - 1;
    int home = (int) cursor & Segment.MASK;
    Segment segment = table.segmentOf(prefix);
    if (segment.depth < depth) {
      home = 0;
    }
    int stride = Math.clamp(count, 1, MAX_STRIDE);
    long wanted = Math.max(1, count);
    long homesLeft =
        Math.max(MIN_HOMES, Math.min(wanted, Long.MAX_VALUE / 16) * MAX_HOMES_PER_ENTRY);
    while (wanted > 0 && homesLeft > 0) {
      int end = Math.min(Segment.SLOTS, home + stride);
      wanted -= visitHomes(segment, home, end, visitor);
      homesLeft -= end - home;
      home = end;
      if (home == Segment.SLOTS) {
        segment = table.after(segment);
        home = 0;
        if (segment == null) {
          return 0;
        }
      }
    }
    return cursorAt(segment, home);
  }

  private static long cursorAt(Segment segment, int home) {
    long prefix = segment.prefix >>> 64 - PREFIX_BITS;
    return KeyCursor.compact((prefix << DEPTH_BITS | segment.depth) << HOME_BITS | home);
  }

  /** Visits the entries whose home slot is in a range, probing to the end of the cluster. */
  private static int visitHomes(Segment segment, int from, int until, Consumer<Object> visitor) {
    int visited = 0;
    int width = until - from;
    for (int i = 0; i < Segment.SLOTS; i++) {
      int slot = from + i & Segment.MASK;
      char tag = segment.tagAt(slot);
      if (tag != 0) {
        int home = Segment.home(tag);
        if (home >= from && home < until) {
          visitor.accept(segment.entryInBuffer(slot));
          visited++;
        }
      } else if (i >= width) {
        break;
      }
    }
    return visited;
  }
}
