package io.vedette.node.subsystem.memory;

import io.vedette.node.machine.ProcessMemory;
import io.vedette.runtime.memory.HeapCapacity;
import io.vedette.runtime.memory.MemoryKind;

/** Gives the simulation access to the package-private members of {@link MemoryShare}. */
public final class MemoryShareAccess {
  private MemoryShareAccess() {}

  /** Returns the share of a process with a heap of this size. */
  public static MemoryShare ofHeap(long heapBytes) {
    return new MemoryShare(new HeapCapacity(heapBytes), ProcessMemory.unmeasured());
  }

  /** Simulates a change in the data of another shard copy. */
  public static void addData(MemoryShare share, long bytes) {
    share.add(MemoryKind.DATA, bytes);
  }
}
