package io.vedette.node.machine;

import io.vedette.runtime.memory.HeapCapacity;

/** The heap of a process, as its shard copies steer it. Thread-safe. */
public interface ManagedHeap {
  /** A heap that the application of an embedded server manages. */
  ManagedHeap NONE =
      new ManagedHeap() {
        @Override
        public void dataChanged(long moreBytes) {}

        @Override
        public void setBudget(HeapCapacity budget) {}

        @Override
        public void awaitRoom() {}
      };

  /** Records a positive or negative change of the data size. */
  void dataChanged(long moreBytes);

  /** Sets the size that the heap should stay within. */
  void setBudget(HeapCapacity budget);

  /** Stalls the caller briefly if garbage has grown the heap beyond its budget. */
  void awaitRoom();
}
