package io.vedette.offheap;

import java.util.function.LongConsumer;

/**
 * Heap and pages together take what the heap was allowed to take alone: whoever looks after the
 * process's heap hears what long values need, and leaves it. Nobody does in a process that only
 * hosts a server for its own ends.
 */
public final class HeapLimit {
  private static volatile LongConsumer owner = bytes -> {};

  HeapLimit() {}

  /** Has the heap's owner told, on a thread of its own, how much memory is behind the pages. */
  public static void follow(LongConsumer told) {
    owner = told;
  }

  /** Says how much memory is behind the pages now. */
  void leave(long pageBytes) {
    owner.accept(pageBytes);
  }
}
