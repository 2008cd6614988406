package io.vedette.node.subsystem.memory;

/**
 * Computes how much data a heap can hold, leaving headroom for the program and for uncollected
 * garbage. {@code deploy/vedette} sizes the heap by the same rule.
 *
 * @param heapBytes the maximum heap size
 */
public record HeapCapacity(long heapBytes) {
  static final HeapCapacity OF_THIS_PROCESS = new HeapCapacity(Runtime.getRuntime().maxMemory());

  private static final long PROGRAM_BYTES = 78L * 1024 * 1024;

  /** The largest {@code maxmemory} that the heap can keep. */
  public long dataBytes() {
    return Math.max(PROGRAM_BYTES / 8, (heapBytes - PROGRAM_BYTES) / 9 * 8);
  }
}
