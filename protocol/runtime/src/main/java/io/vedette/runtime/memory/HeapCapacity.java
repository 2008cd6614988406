package io.vedette.runtime.memory;

/**
 * Relates the size of a heap to the data that it can hold and to the memory that its process needs.
 *
 * @param heapBytes the maximum heap size, without the reserve
 * @param reserveBytes the part of {@link #RESERVE_BYTES} that the process has
 */
public record HeapCapacity(long heapBytes, long reserveBytes) {
  /** The system property in which the launcher passes the heap size without the reserve. */
  public static final String PROPERTY = "vedette.memory.heap";

  /**
   * Further heap for large commands, if the memory limit allows it. A small heap has no room for
   * them beside its data.
   */
  public static final long RESERVE_BYTES = 48L << 20;

  public static final HeapCapacity OF_THIS_PROCESS = ofThisProcess();

  private static final long MIB = 1 << 20;

  /** The heap that holds no data: the program's own objects and uncollected garbage. */
  private static final long PROGRAM_BYTES = 64 * MIB;

  private static final long MIN_DATA_BYTES = 10 * MIB;

  /** The JVM's memory outside the heap: code, class metadata, stacks and socket buffers. */
  private static final long NATIVE_BYTES = 112 * MIB;

  public HeapCapacity(long heapBytes) {
    this(heapBytes, 0);
  }

  private static HeapCapacity ofThisProcess() {
    long maxBytes = Runtime.getRuntime().maxMemory();
    long plannedBytes = Long.getLong(PROPERTY, maxBytes);
    // The JVM rounds the size up. Any other difference comes from the operator's -Xmx.
    boolean isPlanned =
        maxBytes >= plannedBytes && maxBytes <= plannedBytes + RESERVE_BYTES + 2 * MIB;
    return isPlanned
        ? new HeapCapacity(plannedBytes, maxBytes - plannedBytes)
        : new HeapCapacity(maxBytes);
  }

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
  public long liveBytes() {
    return Math.max(MIN_DATA_BYTES, heapBytes - heapBytes / 16 - 40 * MIB);
  }

  /** Returns the largest {@code maxmemory} that the heap can hold. */
  public long dataBytes() {
    return Math.max(MIN_DATA_BYTES, Math.min(heapBytes - PROGRAM_BYTES, heapBytes / 9 * 8));
  }
}
