package io.vedette.protocol.rdb.stream;

import io.vedette.protocol.rdb.Slice;
import io.vedette.protocol.rdb.error.RdbException;
import java.util.OptionalLong;

/**
 * Receives the contents of one stream in RDB order: nodes, ids, and then each consumer group with
 * its pending entries and its consumers, each followed by its own pending entries. Slices are valid
 * only during the call. Any method may reject its input.
 */
public interface StreamVisitor {
  /** The id of an entry; both numbers are unsigned. */
  record Id(long ms, long seq) {
    boolean isAbove(Id other) {
      int byTime = Long.compareUnsigned(ms, other.ms);
      return byTime > 0 || byTime == 0 && Long.compareUnsigned(seq, other.seq) > 0;
    }

    boolean isZero() {
      return (ms | seq) == 0;
    }
  }

  /** Receives a validated listpack of entries. Nodes arrive in ascending id order. */
  void node(Id id, Slice listpack) throws RdbException;

  /**
   * Receives the id metadata, after all nodes.
   *
   * @param first null if the encoding lacks it; the next two arguments are then defaults
   */
  void ids(Id last, Id first, Id maxDeleted, long entriesAdded) throws RdbException;

  /**
   * Starts a consumer group.
   *
   * @param entriesRead empty if the encoding lacks it
   */
  void group(Slice name, Id lastDelivered, OptionalLong entriesRead) throws RdbException;

  /** An entry that is pending in the group. */
  void pending(Id id, long timeMs, long deliveries) throws RdbException;

  /** A consumer of the group. */
  void consumer(Slice name, long seenTimeMs, long activeTimeMs) throws RdbException;

  /** An entry that is pending for the consumer. */
  void pendingForConsumer(Id id) throws RdbException;

  /** Receives a pending entry that its consumer has released. Called after all consumers. */
  void releasedEntry(Id id) throws RdbException;

  void endGroup() throws RdbException;

  /** Starts the state of idempotent producers, which follows the groups in newer encodings. */
  default void producers(long durationSeconds, long maxSize) {}

  /** Receives a message of an idempotent producer. The arrays may be kept. */
  default void message(byte[] producer, byte[] name, Id entry) {}

  /** Ends the state of idempotent producers. */
  default void producerCounters(long added, long duplicates) {}

  /** Called at the end with the entry count; returns the decoded value. */
  Object end(long entries);
}
