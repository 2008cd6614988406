package io.vedette.node.subsystem.lostwrites;

import java.util.ArrayList;
import java.util.List;

/**
 * Maps replication offsets to the wall-clock time and selected database at that offset. Each entry
 * lies on a command boundary. Older entries are thinned out. Confined to the shard's thread.
 */
final class OffsetTimeline {
  /**
   * The size at which older entries are thinned out. At ten entries per second, about the last half
   * minute is kept in full.
   */
  private static final int MAX_ENTRIES = 512;

  /**
   * One entry.
   *
   * @param offset the offset of the next byte
   * @param database the database selected in the stream
   * @param wallMs the last time at which the stream ended at this offset
   */
  record Moment(long offset, int database, long wallMs) {}

  private final List<Moment> all = new ArrayList<>();

  /**
   * Drops the entries for offsets that the log no longer has, so that thinning keeps the oldest
   * usable entry.
   */
  void discardBefore(long firstOffset) {
    while (!all.isEmpty() && all.getFirst().offset < firstOffset) {
      all.removeFirst();
    }
  }

  void add(Moment now) {
    if (!all.isEmpty() && all.getLast().offset > now.offset) {
      // The offset has decreased, so the replication history was replaced.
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
   * Returns the entries from the last one at or before {@code offset}, omitting those before {@code
   * firstOffset}.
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
