package io.vedette.runtime.memory;

/**
 * Relates the size of a heap to the data that it can hold.
 *
 * @param heapBytes the size that the heap may reach, without the reserve
 * @param reserveBytes the part of {@link #RESERVE_BYTES} that the process has
 */
public record HeapCapacity(long heapBytes, long reserveBytes) {
  /** Set by the launcher if the maximum heap size is all the memory of the host. */
  public static final String HOST_PROPERTY = "vedette.memory.host";

  /** Set by the launcher to an {@code -Xmx} that the environment has for every JVM. */
  private static final String INHERITED_PROPERTY = "vedette.memory.inherited";

  /** Set by the launcher to the environment's {@code MaxRAMPercentage}. */
  private static final String INHERITED_PERCENT_PROPERTY = "vedette.memory.inherited-percent";

  /**
   * Further heap for large commands, if the memory limit allows it. A small heap has no room for
   * them beside its data.
   */
  public static final long RESERVE_BYTES = 48L << 20;

  /** The heap that this process may use without {@code maxmemory}. */
  public static final HeapCapacity OF_THIS_PROCESS = ofThisProcess();

  private static final long MIB = 1 << 20;

  /** The heap that holds no data: the program's own objects and uncollected garbage. */
  private static final long PROGRAM_BYTES = 64 * MIB;

  private static final long MIN_DATA_BYTES = 10 * MIB;

  /** The largest heap that the JVM would choose by default. */
  private static final long MAX_DEFAULT_BYTES = 32 * 1024 * MIB;

  public HeapCapacity(long heapBytes) {
    this(heapBytes, 0);
  }

  private static HeapCapacity ofThisProcess() {
    long maxBytes = Runtime.getRuntime().maxMemory();
    long limitBytes = Long.getLong(MemoryBudgets.LIMIT_PROPERTY, maxBytes);
    String percent = System.getProperty(INHERITED_PERCENT_PROPERTY);
    long defaultBytes =
        percent != null
            ? (long) (limitBytes * Double.parseDouble(percent) / 100)
            : Boolean.getBoolean(HOST_PROPERTY)
                ? Math.min(maxBytes / 4, MAX_DEFAULT_BYTES)
                : maxBytes;
    return new HeapCapacity(Math.min(maxBytes, Long.getLong(INHERITED_PROPERTY, defaultBytes)));
  }

  /** Returns a heap that holds this much data with ample room for garbage. */
  public static HeapCapacity forData(long dataBytes) {
    return new HeapCapacity(dataBytes / 8 * 9 + 80 * MIB);
  }

  /** Returns the larger of two heaps. */
  public HeapCapacity max(HeapCapacity other) {
    return other.heapBytes > heapBytes ? other : this;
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
