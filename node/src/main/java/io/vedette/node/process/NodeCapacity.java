package io.vedette.node.process;

import io.vedette.node.metrics.JvmProcessInfo;
import io.vedette.runtime.memory.HeapCapacity;

/**
 * Computes how much data a node can hold, from its heap and the machine's available memory,
 * regardless of {@code maxmemory}.
 */
final class NodeCapacity {
  /**
   * How long a measurement is cached. Reading the kernel's statistics costs more CPU time than the
   * announcement that needs them.
   */
  private static final int REFRESH_MS = 10_000;

  private long bytes;
  private long refreshDueMs = Long.MIN_VALUE;

  /** Returns the capacity, as measured within the last {@link #REFRESH_MS} milliseconds. */
  long bytes(long nowMs) {
    if (nowMs >= refreshDueMs) {
      refreshDueMs = nowMs + REFRESH_MS;
      bytes = measureBytes();
    }
    return bytes;
  }

  private static long measureBytes() {
    Runtime heap = Runtime.getRuntime();
    long machineBytes = heap.totalMemory() + JvmProcessInfo.availableMemoryBytes();
    return Math.min(
        HeapCapacity.OF_THIS_PROCESS.dataBytes(), new HeapCapacity(machineBytes).dataBytes());
  }
}
