package io.vedette.node.machine;

import io.vedette.offheap.PageMemory;
import io.vedette.runtime.memory.MemoryLedger;

/**
 * The measurements and limits of a process's actual memory use, which apply to all its shard
 * copies.
 */
public record ProcessMemory(
    LiveMemoryEstimate estimate, HeapBudget budget, ProcessMemoryLimit limit, ManagedHeap heap) {
  /** Starts to measure this process and to manage its heap. */
  public static ProcessMemory start() {
    SoftHeapLimit heap = SoftHeapLimit.begin();
    ProcessMemoryLimit limit = ProcessMemoryLimit.ofThisProcess(heap);
    PageMemory.setGrowthCheck(limit::onOffHeapGrown);
    MemoryLedger.ofProcess()
        .setLimit(bytes -> {
          boolean fits = limit.checkGrowth(bytes);
          if (!fits) {
            // Garbage may take the room, and a process whose clients wait collects none.
            heap.requestUrgentCollection();
          }
          return fits;
        });
    Runtime runtime = Runtime.getRuntime();
    MemoryLedger.ofProcess().setHeapRoom(() -> runtime.maxMemory() - runtime.totalMemory());
    return new ProcessMemory(heap.estimate(), HeapBudget.ofThisProcess(heap), limit, heap);
  }

  /** Measures nothing. For an embedded server, whose application shares and manages the heap. */
  public static ProcessMemory unmeasured() {
    return new ProcessMemory(
        new LiveMemoryEstimate(), HeapBudget.none(), ProcessMemoryLimit.none(), ManagedHeap.NONE);
  }
}
