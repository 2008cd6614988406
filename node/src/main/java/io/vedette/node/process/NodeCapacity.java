package io.vedette.node.process;

import io.vedette.node.metrics.JvmProcessInfo;
import io.vedette.node.subsystem.memory.HeapCapacity;

/**
 * Computes how much data a node can hold, from its heap and the machine's available memory,
 * regardless of {@code maxmemory}.
 */
final class NodeCapacity {
  private NodeCapacity() {}

  /**
   * Asks the machine.
   *
   * @return bytes; no more than the heap has room for, and no more than the machine could give
   */
  static long bytes() {
    Runtime heap = Runtime.getRuntime();
    long machineBytes = heap.totalMemory() + JvmProcessInfo.availableMemoryBytes();
    return Math.min(
        new HeapCapacity(heap.maxMemory()).dataBytes(), new HeapCapacity(machineBytes).dataBytes());
  }
}
