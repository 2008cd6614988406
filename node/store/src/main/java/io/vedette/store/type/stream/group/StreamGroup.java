package io.vedette.store.type.stream.group;

import io.vedette.store.keyspace.layout.HeapLayout;
import io.vedette.store.type.stream.entry.StreamId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A consumer group: how far it has read, its consumers, and what was delivered to them and not
 * acknowledged yet.
 */
public final class StreamGroup implements SortedNames.Named {
  /** The value of {@link #entriesRead} when it cannot be determined. */
  public static final long UNKNOWN = -1;

  private static final byte[] RELEASED_ENTRIES_CONSUMER =
      "given-back".getBytes(StandardCharsets.US_ASCII);
  private static final int OBJECT_BYTES = 144;

  private final byte[] name;
  private final HeapUse heap;

  /** Id of the last entry that was given to a consumer as a new one. */
  public StreamId lastDeliveredId;

  /**
   * The number of entries up to {@link #lastDeliveredId}, including deleted ones, or {@link
   * #UNKNOWN}.
   */
  public long entriesRead;

  /** No entry that can be claimed was delivered before this time. */
  public long earliestDeliveryMs = Long.MIN_VALUE;

  /** The group's pending entries list. Only this class modifies it. */
  public final PendingTree pending;

  private final SortedNames<StreamConsumer> consumers;

  /** The consumers indexed by number; null for unused numbers. */
  private final List<StreamConsumer> numbered;

  /** All consumer numbers below this one are in use. */
  private int lowestFree;

  StreamGroup(byte[] name, StreamId lastDeliveredId, long entriesRead, HeapUse heap) {
    this.name = name;
    this.heap = heap;
    this.lastDeliveredId = lastDeliveredId;
    this.entriesRead = entriesRead;
    this.pending = PendingTree.ofGroup(heap);
    this.consumers = new SortedNames<>();
    this.numbered = new ArrayList<>(0);
    heap.add(ownBytes());
  }

  private StreamGroup(StreamGroup shared, HeapUse sum) {
    name = shared.name;
    heap = sum;
    lastDeliveredId = shared.lastDeliveredId;
    entriesRead = shared.entriesRead;
    pending = shared.pending.copy(sum);
    consumers = new SortedNames<>(shared.consumers.size());
    numbered = new ArrayList<>(shared.numbered.size());
    lowestFree = shared.lowestFree;
    for (StreamConsumer consumer : shared.numbered) {
      StreamConsumer copy = consumer == null ? null : consumer.copy(sum);
      numbered.add(copy);
      if (copy != null) {
        consumers.add(copy);
      }
    }
  }

  /** Returns a copy. {@code sum} must already include its memory. */
  StreamGroup copy(HeapUse sum) {
    return new StreamGroup(this, sum);
  }

  @Override
  public byte[] name() {
    return name;
  }

  private long ownBytes() {
    return OBJECT_BYTES + HeapLayout.arrayBytes(name.length);
  }

  /** Estimates the heap usage by visiting every consumer. */
  long memoryBytes() {
    long sum = ownBytes() + pending.memoryBytes();
    for (StreamConsumer consumer : consumers.all()) {
      sum += consumer.memoryBytes();
    }
    return sum;
  }

  // ---- consumers

  /** The consumers in the order of their names; read-only. */
  public List<StreamConsumer> consumers() {
    return consumers.all();
  }

  /** The consumer of a name, or null. */
  public StreamConsumer consumer(byte[] bytes, int offset, int length) {
    return consumers.get(bytes, offset, length);
  }

  /** Returns the consumer with this number; null for a negative number. */
  public StreamConsumer numbered(int number) {
    return number < 0 ? null : numbered.get(number);
  }

  /** Adds a consumer with an unused name. The array is not copied. */
  public StreamConsumer create(byte[] consumerName, long nowMs) {
    int number = lowestFree;
    while (number < numbered.size() && numbered.get(number) != null) {
      number++;
    }
    lowestFree = number + 1;
    StreamConsumer consumer = new StreamConsumer(consumerName, number, nowMs, heap);
    if (number < numbered.size()) {
      numbered.set(number, consumer);
    } else {
      numbered.add(consumer);
    }
    consumers.add(consumer);
    return consumer;
  }

  /** Removes a consumer and its pending entries. */
  public void delete(StreamConsumer consumer) {
    for (PendingCursor at = consumer.pending.first(); !at.isAtEnd(); at.next()) {
      pending.remove(at.id());
    }
    consumers.remove(consumer);
    numbered.set(consumer.number, null);
    lowestFree = Math.min(lowestFree, consumer.number);
    heap.add(-consumer.memoryBytes());
  }

  // ---- what is pending

  /** Assigns a pending entry to a consumer, replacing any previous owner. */
  public void assign(StreamId id, StreamConsumer to, long timeMs, long deliveries) {
    earliestDeliveryMs = Math.min(earliestDeliveryMs, timeMs);
    int had = pending.put(id, timeMs, deliveries, to.number);
    if (had != to.number) {
      StreamConsumer before = numbered(had);
      if (before != null) {
        before.pending.remove(id);
      }
      to.pending.add(id);
    }
  }

  /** Removes a pending entry; returns whether it was pending. */
  public boolean acknowledge(StreamId id) {
    int had = pending.remove(id);
    StreamConsumer consumer = numbered(had);
    if (consumer != null) {
      consumer.pending.remove(id);
    }
    return had != PendingTree.ABSENT;
  }

  /** Whether the group has not yet read the entry, or has not yet acknowledged it. */
  public boolean needs(StreamId id) {
    return id.compareTo(lastDeliveredId) > 0 || pending.consumer(id) != PendingTree.ABSENT;
  }

  /**
   * Returns the placeholder consumer that owns the entries released by XNACK. It is needed because
   * every pending entry must have an owner here.
   */
  public StreamConsumer releasedEntriesConsumer() {
    StreamConsumer holder =
        consumer(RELEASED_ENTRIES_CONSUMER, 0, RELEASED_ENTRIES_CONSUMER.length);
    return holder != null ? holder : create(RELEASED_ENTRIES_CONSUMER, 0);
  }
}
