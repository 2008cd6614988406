package io.vedette.node.subsystem.memory;

/**
 * How much data a heap can hold. What is left beside them is for the program itself and for what
 * the collector has not freed yet. {@code deploy/vedette} sizes the heap by the same rule.
 *
 * @param heapBytes that the heap may grow to
 */
public record HeapCapacity(long heapBytes) {
  static final HeapCapacity OF_THIS_PROCESS = new HeapCapacity(Runtime.getRuntime().maxMemory());

  private static final long PROGRAM_BYTES = 78L * 1024 * 1024;

  /** The largest {@code maxmemory} that the heap can keep. */
  public long dataBytes() {
    return Math.max(PROGRAM_BYTES / 8, (heapBytes - PROGRAM_BYTES) / 9 * 8);
  }
}
