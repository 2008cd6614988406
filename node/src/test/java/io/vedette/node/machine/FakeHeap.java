package io.vedette.node.machine;

import java.util.ArrayDeque;
import java.util.Queue;

/** Returns prepared measurements, and repeats the last one. */
public final class FakeHeap implements ManagedHeap {
  private static final long MIB = 1 << 20;

  private final Queue<Usage> prepared = new ArrayDeque<>();
  private Usage current = new Usage(0, 0, 0, 0, 0, 0, 0, true);
  private int measurements;
  private int collections;

  /** Makes full collections find this much live memory for long enough that it counts. */
  public static void confirmLiveBytes(ProcessMemory memory, long bytes, Runnable passHalfAMinute) {
    memory.onCollection(new Collection(true, bytes, 0, 0, 1));
    passHalfAMinute.run();
    memory.onCollection(new Collection(true, bytes, 0, 0, 1));
  }

  public FakeHeap willMeasure(long heapMib, long objectsMib, long offHeapMib) {
    prepared.add(new Usage(heapMib * MIB, objectsMib * MIB, offHeapMib * MIB, 0, 0, 0, 0, true));
    return this;
  }

  @Override
  public Usage measure(boolean isExact) {
    measurements++;
    current = prepared.isEmpty() ? current : prepared.remove();
    return current;
  }

  @Override
  public void requestCollection() {
    collections++;
  }

  int measurements() {
    return measurements;
  }

  public int collections() {
    return collections;
  }
}
