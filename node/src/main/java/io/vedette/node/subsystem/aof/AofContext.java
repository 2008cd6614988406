package io.vedette.node.subsystem.aof;

import io.vedette.protocol.aof.AofAnnotation;

/**
 * The services that {@link AppendOnlyFile} needs from its shard copy. Confined to the shard's
 * thread.
 */
public interface AofContext {
  /** The replication history at the log's present end. */
  AofAnnotation.History history();

  /**
   * Forces a SELECT before the next write, because a new incremental file begins. A replica cannot
   * add to its master's stream, so the history annotation records the database instead.
   */
  void forceSelect();

  /** Whether a snapshot is being written to a file, for any purpose. */
  boolean isSaving();

  boolean isReplica();

  /** Returns the highest offset that a reply has waited for on this disk. */
  long awaitedOffset();

  /** Returns the number of held replies. */
  int heldReplies();

  /** Whether any held reply waits for a replica. */
  boolean awaitsReplicas();

  /** Returns the number of writes whose replies have ever been held. */
  long totalHeldWrites();

  /** Returns how many of {@link #totalHeldWrites} precede the oldest reply that is still held. */
  long totalReleasedWrites();

  /** Monotonic nanoseconds. */
  long nowNs();

  long unixSeconds();
}
