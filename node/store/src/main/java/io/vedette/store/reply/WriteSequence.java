package io.vedette.store.reply;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A shard's record of the numbered commands of one upstream connection of a proxy: the replies that
 * the proxy may not have received, and how complete that record is.
 *
 * <p>The proxy starts a new generation for each socket. A command of a generation since {@link
 * #completeSince}, with a number above {@link #evictedNumber} and without a reply here, has changed
 * nothing in this copy's history.
 */
public final class WriteSequence {
  private final ReplyQueue sent = new ReplyQueue();
  private final Map<Long, RecordedReply> unsent = new LinkedHashMap<>();
  private long generation;
  private long completeSince;
  private long evictedNumber;
  private long evictedPosition;
  private long unsentBytes;

  WriteSequence(long generation, long completeSince, long evictedNumber, long evictedPosition) {
    this.generation = generation;
    this.completeSince = completeSince;
    this.evictedNumber = evictedNumber;
    this.evictedPosition = evictedPosition;
  }

  public long generation() {
    return generation;
  }

  /** Returns the first generation of which this copy is sure to have every record. */
  public long completeSince() {
    return completeSince;
  }

  /** Returns the highest number whose reply was dropped unacknowledged; 0 if there is none. */
  public long evictedNumber() {
    return evictedNumber;
  }

  long evictedPosition() {
    return evictedPosition;
  }

  long memoryBytes() {
    return sent.memoryBytes() + unsentBytes;
  }

  public List<RecordedReply> replies() {
    List<RecordedReply> all = sent.toList();
    all.addAll(unsent.values());
    return all;
  }

  /** Returns the number of the newest sent reply that is kept; 0 if there is none. */
  public long newestNumber() {
    return sent.newestNumber();
  }

  /**
   * Starts a new generation. The old socket delivers nothing more, so its unsent replies count as
   * sent, and the proxy's first acknowledgment covers them all.
   */
  void advanceTo(long next) {
    generation = next;
    unsent.values().forEach(r -> sent.add(r.number(), r.number(), r.reply(), 0, r.reply().length));
    unsent.clear();
    unsentBytes = 0;
  }

  void add(long number, long position, byte[] bytes, int offset, int length) {
    RecordedReply replaced = unsent.isEmpty() ? null : unsent.remove(number);
    unsentBytes -= replaced == null ? 0 : replaced.memoryBytes();
    if (position == RecordedReply.UNSENT) {
      RecordedReply reply =
          new RecordedReply(number, position, Arrays.copyOfRange(bytes, offset, offset + length));
      unsent.put(number, reply);
      unsentBytes += reply.memoryBytes();
    } else {
      sent.add(number, position, bytes, offset, length);
    }
  }

  void acknowledge(long number) {
    sent.acknowledge(number);
    if (evictedPosition <= number) {
      evictedNumber = 0;
      evictedPosition = 0;
    }
  }

  /** Drops the oldest reply. There must be one. */
  void evict() {
    if (sent.isEmpty()) {
      RecordedReply oldest = unsent.remove(unsent.keySet().iterator().next());
      unsentBytes -= oldest.memoryBytes();
      markEvicted(oldest.number(), oldest.position());
    } else {
      markEvicted(sent.number(), sent.position());
      sent.remove();
    }
  }

  private void markEvicted(long number, long position) {
    evictedNumber = Math.max(evictedNumber, number);
    evictedPosition = Math.max(evictedPosition, position);
  }
}
