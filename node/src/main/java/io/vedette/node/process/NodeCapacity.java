package io.vedette.node.process;

import io.vedette.node.metrics.JvmProcessInfo;
import io.vedette.runtime.memory.HeapCapacity;
import io.vedette.runtime.memory.MemoryLedger;

/**
 * Computes how much data a node can hold, from its heap's budget and the machine's available
 * memory.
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
        MemoryLedger.ofProcess().budgets().heap().dataBytes(),
        new HeapCapacity(machineBytes).dataBytes());
  }
}
