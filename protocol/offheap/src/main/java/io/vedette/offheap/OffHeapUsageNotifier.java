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

  /** Sets the listener that receives the off-heap memory size, on a separate thread. */
  public static void setListener(LongConsumer listener) {
    owner = listener;
  }

  /** Reports the memory that currently backs the off-heap pages. */
  void reportOffHeapBytes(long pageBytes) {
    owner.accept(pageBytes);
  }
}
