package io.vedette.node.subsystem.memory;

/**
 * Relates the size of a heap to the data that it can hold and to the memory that its process needs.
 *
 * @param heapBytes the maximum heap size
 */
public record HeapCapacity(long heapBytes) {
  static final HeapCapacity OF_THIS_PROCESS = new HeapCapacity(Runtime.getRuntime().maxMemory());

  private static final long MIB = 1 << 20;

  /** The heap that holds no data: the program's own objects and uncollected garbage. */
  private static final long PROGRAM_BYTES = 64 * MIB;

  private static final long MIN_DATA_BYTES = 10 * MIB;

  /** The JVM's memory outside the heap: code, class metadata, stacks and socket buffers. */
  private static final long NATIVE_BYTES = 112 * MIB;

  /** Returns a heap that holds this much data with ample room for garbage. */
  public static HeapCapacity forData(long dataBytes) {
    return new HeapCapacity(dataBytes / 8 * 9 + 80 * MIB);
  }

  /**
   * Returns the largest heap for a process with this memory limit. A sixteenth is left for the
   * garbage collector's tables, which grow with the heap.
   */
  public static HeapCapacity within(long limitBytes) {
    long heapBytes = limitBytes - limitBytes / 16 - NATIVE_BYTES;
    return new HeapCapacity(Math.max(PROGRAM_BYTES, heapBytes));
  }

  /**
   * Returns how much data and replication log fit together before the garbage collector risks
   * running out of space.
   */
  long liveBytes() {
    return Math.max(MIN_DATA_BYTES, heapBytes - heapBytes / 16 - 40 * MIB);
  }

  /** Returns the largest {@code maxmemory} that the heap can hold. */
  public long dataBytes() {
    return Math.max(MIN_DATA_BYTES, Math.min(heapBytes - PROGRAM_BYTES, heapBytes / 9 * 8));
  }
}
