package io.vedette.store.type.zset;

import io.vedette.store.command.Effects;

/**
 * Elements of consecutive ranks.
 *
 * @param from the rank of the first
 * @param until the rank after the last; not less than {@code from}
 */
record RankRange(int from, int until) {
  static final RankRange NOTHING = new RankRange(0, 0);

  /**
   * Resolves an inclusive range of ranks. Negative ranks count from the end, where -1 is the last.
   */
  static RankRange ofRanks(long start, long end, int size) {
    long first = Math.max(0, start < 0 ? size + start : start);
    long last = Math.min(size - 1, end < 0 ? size + end : end);
    return first > last ? NOTHING : new RankRange((int) first, (int) last + 1);
  }

  /** Returns this range as counted from the other end of a set of this size. */
  RankRange mirrored(int size) {
    return new RankRange(size - until, size - from);
  }

  int size() {
    return until - from;
  }

  /**
   * Applies LIMIT, optionally from the end. A negative offset selects nothing, and a negative count
   * selects all remaining elements.
   */
  RankRange limited(long offset, long count, boolean fromEnd) {
    if (offset < 0 || offset >= size()) {
      return NOTHING;
    }
    int left = size() - (int) offset;
    int taken = count < 0 ? left : (int) Math.min(count, left);
    return fromEnd
        ? new RankRange(until - (int) offset - taken, until - (int) offset)
        : new RankRange(from + (int) offset, from + (int) offset + taken);
  }

  /** Appends the start and stop arguments that select this range. */
  void appendTo(Effects command) {
    command.arg(size() == 0 ? 1 : from).arg(size() == 0 ? 0 : until - 1);
  }
}
