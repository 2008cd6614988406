package io.vedette.runtime.memory;

/**
 * Derives the budgets for buffers. Input and its copies fit into the part of the heap that {@link
 * HeapCapacity} keeps free of data. Output is direct memory.
 *
 * @param outsideBytes what the memory limit leaves beside the heap
 * @param isProxy whether the heap stores no data, and so has more room for input
 */
public record MemoryBudgets(HeapCapacity heap, long outsideBytes, boolean isProxy) {
  static final String LIMIT_PROPERTY = "vedette.memory.limit";

  /** The memory limit that the launcher has found for this process; 0 if it has none. */
  public static final long LIMIT_BYTES = Long.getLong(LIMIT_PROPERTY, 0);

  /** Set for a proxy, which stores no data. The launcher then also allows more direct memory. */
  private static final String PROXY_PROPERTY = "vedette.memory.proxy";

  /** A connection needs no reservation for this much input, nor for a reply of this size. */
  public static final int SMALL_BYTES = 64 * 1024;

  /**
   * A request of this size would delay the other clients of a shared connection, so the proxy gives
   * it its own.
   */
  public static final int DEDICATED_BYTES = 1 << 20;

  /** A command is on the heap as a request, as the stored value, and in the replication log. */
  public static final int COPIES_PER_COMMAND = 3;

  /**
   * The longest wait of a write near the memory limit. After a full collection, ZGC takes two or
   * three seconds to return the free heap.
   */
  public static final long MAX_LIMIT_WAIT_MS = 6_000;

  private static final long MAX_REPLY_BYTES = 2L << 30;
  private static final long MAX_PIPELINE_BYTES = 1L << 30;
  private static final long PROGRAM_BYTES = 32L << 20;

  public static MemoryBudgets ofThisProcess() {
    HeapCapacity heap = HeapCapacity.OF_THIS_PROCESS;
    return Boolean.getBoolean(PROXY_PROPERTY)
        ? new MemoryBudgets(heap, Long.MAX_VALUE, true)
        : of(heap, LIMIT_BYTES);
  }

  /** Returns the budgets of a server or node with this memory limit; 0 stands for none. */
  public static MemoryBudgets of(HeapCapacity heap, long limitBytes) {
    long outsideBytes =
        limitBytes > heap.heapBytes() ? limitBytes - heap.heapBytes() : Long.MAX_VALUE;
    return new MemoryBudgets(heap, outsideBytes, false);
  }

  /** Returns the unsent replies at which further large replies wait. */
  public long replyBytes() {
    return Math.min(MAX_REPLY_BYTES, Math.min(heap.heapBytes(), outsideBytes) / (isProxy ? 4 : 6));
  }

  /** Returns the unexecuted input at which further large commands wait. */
  public long inputBytes() {
    return heap.heapBytes() / (isProxy ? 6 : 32);
  }

  /** Returns the unexecuted input that one client may send while it reads no replies. */
  public long pipelineBytes() {
    return Math.min(MAX_PIPELINE_BYTES, heap.heapBytes() / (isProxy ? 2 : 3));
  }

  /** Returns the total of such input at which clients take turns. */
  long readAheadBytes() {
    return pipelineBytes() / 4;
  }

  /**
   * Returns the unsent replies and messages at which a client that has stopped reading is
   * disconnected.
   */
  public long outputBytes() {
    return 2 * replyBytes();
  }

  /** Returns the unsent output at which even a client that reads is disconnected. */
  public long peakOutputBytes() {
    return 3 * replyBytes();
  }

  /**
   * Returns the output of one connection that is not counted. That of 10,000 fits beside the peak.
   */
  public int uncountedOutputBytes() {
    return Math.clamp(heap.heapBytes() >> 15, 1024, SMALL_BYTES);
  }

  /** Returns the heap that the running command can use beside this much stored data. */
  long commandBytes(long storedBytes) {
    // A proxy holds the input of its other clients twice while it forwards it.
    long usedBytes = PROGRAM_BYTES + storedBytes + (isProxy ? 2 * inputBytes() : 0);
    return Math.max(heap.heapBytes() / 16, heap.heapBytes() - usedBytes);
  }
}
