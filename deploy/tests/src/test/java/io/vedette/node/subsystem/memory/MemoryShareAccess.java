package io.vedette.node.subsystem.memory;

import io.vedette.node.machine.ProcessMemoryLimit;

/** Gives the simulation access to the package-private constructor of {@link MemoryShare}. */
public final class MemoryShareAccess {
  private MemoryShareAccess() {}

  /** Returns the share of a process with a heap of this size. */
  public static MemoryShare ofHeap(long heapBytes) {
    return new MemoryShare(new HeapCapacity(heapBytes), ProcessMemoryLimit.none(), _ -> {});
  }
}
