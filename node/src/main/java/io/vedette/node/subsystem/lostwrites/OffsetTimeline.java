package io.vedette.node.subsystem.lostwrites;

import java.util.ArrayList;
import java.util.List;

/**
 * Maps replication offsets to the wall-clock time and selected database at that offset. Each entry
 * lies on a command boundary. Older entries are thinned out. Confined to the shard's thread.
 */
final class OffsetTimeline {
  /** At ten a second, those of the last half minute and some of before. */
  private static final int MAX_ENTRIES = 512;

  /**
   * One of them.
   *
   * @param offset of the byte that came next
   * @param database that the stream had selected
   * @param wallMs the last time that the stream was seen there
   */
  record Moment(long offset, int database, long wallMs) {}

  private final List<Moment> all = new ArrayList<>();

  void add(Moment now) {
    if (!all.isEmpty() && all.getLast().offset > now.offset) {
      // Another history.
      all.clear();
    }
    if (!all.isEmpty() && all.getLast().offset == now.offset) {
      all.removeLast();
    } else if (all.size() == MAX_ENTRIES) {
      for (int i = MAX_ENTRIES / 2 - 1; i > 0; i -= 2) {
        all.remove(i);
      }
    }
    all.add(now);
  }

  /**
   * From the last one on that is not beyond an offset; or, if the log does not reach back to that,
   * from the first that it reaches.
   */
  List<Moment> from(long offset, long firstOffset) {
    int begin = 0;
    while (begin < all.size()
        && (all.get(begin).offset < firstOffset
            || begin + 1 < all.size() && all.get(begin + 1).offset <= offset)) {
      begin++;
    }
    return List.copyOf(all.subList(begin, all.size()));
  }
}
