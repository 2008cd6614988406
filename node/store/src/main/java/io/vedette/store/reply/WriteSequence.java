package io.vedette.store.reply;

import java.util.ArrayDeque;
import java.util.ArrayList;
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
  private final ArrayDeque<RecordedReply> sent = new ArrayDeque<>();
  private final Map<Long, RecordedReply> unsent = new LinkedHashMap<>();
  private long generation;
  private long completeSince;
  private long evictedNumber;
  private long evictedPosition;
  private long memoryBytes;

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
    return memoryBytes;
  }

  public List<RecordedReply> replies() {
    List<RecordedReply> all = new ArrayList<>(sent);
    all.addAll(unsent.values());
    return all;
  }

  /** Returns the replies of the cross-shard transactions whose results have not been sent. */
  public List<RecordedReply> unsent() {
    return List.copyOf(unsent.values());
  }

  /** Returns the number of the newest sent reply that is kept; 0 if there is none. */
  public long newestNumber() {
    return sent.isEmpty() ? 0 : sent.getLast().number();
  }

  /** The old socket delivers nothing more, so the first acknowledgment covers all its replies. */
  void advanceTo(long next) {
    generation = next;
    unsent.values().forEach(r -> sent.add(new RecordedReply(r.number(), r.number(), r.reply())));
    unsent.clear();
  }

  void add(RecordedReply reply) {
    RecordedReply replaced = unsent.isEmpty() ? null : unsent.remove(reply.number());
    memoryBytes += reply.memoryBytes() - (replaced == null ? 0 : replaced.memoryBytes());
    if (reply.position() == RecordedReply.UNSENT) {
      unsent.put(reply.number(), reply);
    } else {
      sent.add(reply);
    }
  }

  void acknowledge(long number) {
    while (!sent.isEmpty() && sent.peek().position() <= number) {
      memoryBytes -= sent.remove().memoryBytes();
    }
    if (evictedPosition <= number) {
      evictedNumber = 0;
      evictedPosition = 0;
    }
  }

  /** Drops the oldest reply. There must be one. */
  void evict() {
    RecordedReply oldest =
        sent.isEmpty() ? unsent.remove(unsent.keySet().iterator().next()) : sent.remove();
    memoryBytes -= oldest.memoryBytes();
    evictedNumber = Math.max(evictedNumber, oldest.number());
    evictedPosition = Math.max(evictedPosition, oldest.position());
  }
}
