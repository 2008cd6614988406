package io.vedette.offheap;

import java.util.function.LongConsumer;

/**
 * Reports off-heap memory use to the component that sizes the heap, so that heap and off-heap
 * memory together stay within the original heap limit. There is no such listener when the server is
 * embedded in an application.
 */
public final class OffHeapUsageNotifier {
  private static volatile LongConsumer owner = bytes -> {};

  OffHeapUsageNotifier() {}

  /** Has the heap's owner told, on a thread of its own, how much memory is behind the pages. */
  public static void setListener(LongConsumer listener) {
    owner = listener;
  }

  /** Says how much memory is behind the pages now. */
  void reportOffHeapBytes(long pageBytes) {
    owner.accept(pageBytes);
  }
}
