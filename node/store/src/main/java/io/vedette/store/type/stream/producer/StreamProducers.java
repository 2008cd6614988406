package io.vedette.store.type.stream.producer;

import io.vedette.protocol.rdb.stream.StreamReader;
import io.vedette.store.type.stream.entry.StreamId;

/**
 * The messages that idempotent producers have recently added to a stream, by which XADD detects a
 * retry. The age of a message is that of its entry ID. Expired messages are ignored at once, and
 * deleted by later writes.
 */
public final class StreamProducers {
  public static final int MAX_DURATION_SECONDS = 86_400;
  public static final int MAX_SIZE = 10_000;

  private static final int OBJECT_BYTES = 48;

  /** Limits the work of one write. It exceeds 1, so that deletion is faster than growth. */
  private static final int MAX_EXPIRED_PER_WRITE = 32;

  private final long durationSeconds;
  private final long maxSize;
  private PersistentSet<Producer> byName = PersistentSet.empty();
  private PersistentSet<Producer.Aged> byLastUse = PersistentSet.empty();
  private long producerBytes;

  /** The number of messages that were ever recorded. */
  public long added;

  /** The number of retries that were ever detected. */
  public long duplicates;

  /**
   * @param maxSize the number of messages that are kept for each producer
   */
  public StreamProducers(long durationSeconds, long maxSize) {
    this.durationSeconds = durationSeconds;
    this.maxSize = maxSize;
  }

  public long durationSeconds() {
    return durationSeconds;
  }

  public long maxSize() {
    return maxSize;
  }

  /** Whether the settings are those of a server without directives for them. */
  public boolean hasDefaultSettings() {
    return durationSeconds == StreamReader.DEFAULT_IDMP_DURATION_SECONDS
        && maxSize == StreamReader.DEFAULT_IDMP_MAX_SIZE;
  }

  /** Returns all producers, including those whose messages have expired. */
  public PersistentSet<Producer> all() {
    return byName;
  }

  public long memoryBytes() {
    return OBJECT_BYTES + producerBytes;
  }

  /** Returns an independent copy, in constant time. */
  public StreamProducers copy() {
    StreamProducers copy = withSettings(durationSeconds, maxSize);
    copy.byName = byName;
    copy.byLastUse = byLastUse;
    copy.producerBytes = producerBytes;
    return copy;
  }

  /** Returns an instance with the same counters and no messages. */
  public StreamProducers withSettings(long newDurationSeconds, long newMaxSize) {
    StreamProducers changed = new StreamProducers(newDurationSeconds, newMaxSize);
    changed.added = added;
    changed.duplicates = duplicates;
    return changed;
  }

  /** Returns the entry that a message has created; null if it is unknown or has expired. */
  public StreamId entryOf(byte[] producerName, byte[] message, long nowMs) {
    Producer producer = byName.find(new Producer(producerName));
    StreamId entry = producer == null ? null : producer.entryOf(message);
    return entry == null || isExpired(entry, nowMs) ? null : entry;
  }

  /** Records a message, and forgets the producer's oldest one if it has too many. */
  public void record(byte[] producerName, byte[] message, StreamId entry) {
    Producer probe = new Producer(producerName);
    Producer before = byName.find(probe);
    Producer after = (before == null ? probe : before).with(message, entry);
    replace(before, after.size() > maxSize ? after.withoutOldest() : after);
    added++;
  }

  /** Deletes some of the producers whose messages have all expired. */
  public void expireIdleProducers(long nowMs) {
    for (int i = 0; i < MAX_EXPIRED_PER_WRITE && byLastUse.size() > 0; i++) {
      Producer.Aged oldest = byLastUse.get(0);
      if (!isExpired(oldest.entry(), nowMs)) {
        return;
      }
      replace(byName.find(new Producer(oldest.name())), null);
    }
  }

  /** Deletes some of a producer's expired messages. */
  public void expireMessages(byte[] producerName, long nowMs) {
    Producer before = byName.find(new Producer(producerName));
    Producer after = before == null ? null : withoutExpired(before, nowMs, MAX_EXPIRED_PER_WRITE);
    if (after != before) {
      replace(before, after.size() == 0 ? null : after);
    }
  }

  /** Returns how many of a producer's messages have not expired. */
  public int liveMessages(Producer producer, long nowMs) {
    int low = 0;
    int high = producer.size();
    while (low < high) {
      int middle = low + high >>> 1;
      if (isExpired(producer.byAge().get(middle).entry(), nowMs)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return producer.size() - low;
  }

  private Producer withoutExpired(Producer producer, long nowMs, int maximum) {
    Producer rest = producer;
    for (int i = 0; i < maximum && rest.size() > 0 && isExpired(rest.oldestEntry(), nowMs); i++) {
      rest = rest.withoutOldest();
    }
    return rest;
  }

  private boolean isExpired(StreamId entry, long nowMs) {
    return entry.ms() >= 0 && entry.ms() <= nowMs - 1000 * durationSeconds;
  }

  /** Replaces a producer. Either argument may be null. */
  private void replace(Producer before, Producer after) {
    if (before != null) {
      byLastUse = byLastUse.without(before.lastUse());
      producerBytes -= before.memoryBytes();
    }
    if (after == null) {
      byName = byName.without(before);
    } else {
      byName = byName.with(after);
      byLastUse = byLastUse.with(after.lastUse());
      producerBytes += after.memoryBytes();
    }
  }
}
