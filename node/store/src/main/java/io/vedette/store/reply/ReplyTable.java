package io.vedette.store.reply;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Holds the {@link WriteSequence}s of one shard copy by ID, within a memory limit. It is replicated
 * and persisted with the keys; see {@link ReplyRecords}.
 */
public final class ReplyTable {
  /** Beyond this, the oldest replies of the largest sequence are evicted. */
  public static final long MAX_BYTES = 32L * 1024 * 1024;

  private final Map<Long, WriteSequence> sequences = new LinkedHashMap<>();
  private long memoryBytes;
  private long evictions;

  /** Caches the last lookup, so that the replies of a batch do not each box the ID. */
  private WriteSequence recent;

  private long recentId;

  /** Returns null for an unknown ID. */
  public WriteSequence get(long id) {
    if (recent == null || recentId != id) {
      recentId = id;
      recent = sequences.get(id);
    }
    return recent;
  }

  public Set<Long> ids() {
    return Collections.unmodifiableSet(sequences.keySet());
  }

  public long memoryBytes() {
    return memoryBytes;
  }

  /** Returns the number of replies that were dropped before their proxy acknowledged them. */
  public long evictions() {
    return evictions;
  }

  /**
   * Starts a new generation of a write sequence, for a proxy's new socket. Every copy decides for
   * itself whether its record is complete, because a copy may have lost the sequence.
   *
   * @param previous the last generation that the proxy has used
   */
  public WriteSequence resume(long id, long generation, long previous) {
    WriteSequence known = sequences.get(id);
    if (known == null || known.generation() < previous) {
      put(id, new WriteSequence(generation, generation, 0, 0));
    } else {
      known.advanceTo(generation);
    }
    return sequences.get(id);
  }

  void put(long id, WriteSequence empty) {
    remove(id);
    sequences.put(id, empty);
  }

  public void remove(long id) {
    recent = null;
    WriteSequence removed = sequences.remove(id);
    memoryBytes -= removed == null ? 0 : removed.memoryBytes();
  }

  /** Drops the replies that the proxy has received. */
  public void acknowledge(long id, long number) {
    WriteSequence sequence = get(id);
    if (sequence != null) {
      memoryBytes -= sequence.memoryBytes();
      sequence.acknowledge(number);
      memoryBytes += sequence.memoryBytes();
    }
  }

  /** Adds a reply. An unknown sequence stays unknown, because its earlier replies are missing. */
  public void add(long id, RecordedReply reply) {
    add(id, reply.number(), reply.position(), reply.reply(), 0, reply.reply().length);
  }

  void add(long id, long number, long position, byte[] bytes, int offset, int length) {
    WriteSequence sequence = get(id);
    if (sequence == null) {
      return;
    }
    memoryBytes -= sequence.memoryBytes();
    sequence.add(number, position, bytes, offset, length);
    memoryBytes += sequence.memoryBytes();
    while (memoryBytes > MAX_BYTES) {
      WriteSequence largest =
          Collections.max(sequences.values(), Comparator.comparingLong(WriteSequence::memoryBytes));
      memoryBytes -= largest.memoryBytes();
      largest.evict();
      memoryBytes += largest.memoryBytes();
      evictions++;
    }
  }

  /** Takes over the content of a table that is not used afterwards. */
  public void replaceBy(ReplyTable other) {
    recent = null;
    sequences.clear();
    sequences.putAll(other.sequences);
    memoryBytes = other.memoryBytes;
  }
}
