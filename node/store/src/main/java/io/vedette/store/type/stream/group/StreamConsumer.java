package io.vedette.store.type.stream.group;

import io.vedette.store.keyspace.layout.HeapLayout;

/** A consumer in a group, with its activity times and pending IDs. */
public final class StreamConsumer implements SortedNames.Named {
  /** The time value for an event that has not happened. */
  public static final long NEVER = -1;

  private static final int OBJECT_BYTES = 72;

  private final byte[] name;

  /** Identifies this consumer in the group's pending entries. */
  public final int number;

  /** The time of the last attempt to read or claim, in Unix milliseconds. */
  public long seenTimeMs;

  /** The time of the last delivery that became pending, in Unix milliseconds, or {@link #NEVER}. */
  public long activeTimeMs = NEVER;

  /** The IDs that the consumer has not acknowledged. Only its group modifies them. */
  public final PendingTree pending;

  StreamConsumer(byte[] name, int number, long seenTimeMs, HeapUse heap) {
    this(name, number, seenTimeMs, PendingTree.ofConsumer(heap));
    heap.add(ownBytes());
  }

  private StreamConsumer(byte[] name, int number, long seenTimeMs, PendingTree pending) {
    this.name = name;
    this.number = number;
    this.seenTimeMs = seenTimeMs;
    this.pending = pending;
  }

  @Override
  public byte[] name() {
    return name;
  }

  private long ownBytes() {
    return OBJECT_BYTES + HeapLayout.arrayBytes(name.length);
  }

  /** Estimate of the heap that it occupies. */
  long memoryBytes() {
    return ownBytes() + pending.memoryBytes();
  }

  StreamConsumer copy(HeapUse sum) {
    StreamConsumer copy = new StreamConsumer(name, number, seenTimeMs, pending.copy(sum));
    copy.activeTimeMs = activeTimeMs;
    return copy;
  }
}
