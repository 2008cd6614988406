package io.vedette.node.machine;

/** Measures and collects the heap for a {@link ProcessMemory}. Thread-safe. */
public interface ManagedHeap {
  /**
   * A measurement of the process.
   *
   * @param objectBytes the part of the heap that holds objects, including garbage
   * @param offHeapBytes the pages of large values and arriving commands
   * @param inputBytes the commands that are arriving
   * @param otherBytes the resident memory beside the heap and those pages
   * @param cpuShare the recent CPU use in cores, without the collector and the compilers
   * @param canShrink whether waiting for the collector can make the heap smaller
   */
  record Usage(
      long heapBytes,
      long objectBytes,
      long offHeapBytes,
      long inputBytes,
      long otherBytes,
      long allocationBytesPerSecond,
      double cpuShare,
      boolean canShrink) {
    long processBytes() {
      return heapBytes + offHeapBytes + otherBytes;
    }
  }

  /**
   * The result of a garbage collection.
   *
   * @param oldBytes the old generation afterwards
   * @param valueBytes the off-heap values
   */
  record Collection(
      boolean isFull, long oldBytes, long youngBytes, long valueBytes, long durationMs) {
    /** After a full collection, the young generation holds only what was allocated meanwhile. */
    long liveBytes() {
      return oldBytes + (isFull ? 0 : youngBytes) + valueBytes;
    }
  }

  /**
   * @param isExact whether to ask the operating system for the other memory, which is slow.
   *     Otherwise, that number may be a second old
   */
  Usage measure(boolean isExact);

  /** Starts a full collection unless one is running, and returns. */
  void requestCollection();
}
