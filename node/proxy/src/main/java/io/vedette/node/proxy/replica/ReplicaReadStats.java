package io.vedette.node.proxy.replica;

import java.util.concurrent.atomic.LongAdder;

/**
 * Counts a proxy's reads that were meant for replicas. Thread-safe.
 *
 * @param served the reads that a replica answered
 * @param fallbacks the reads that went to the master instead
 */
public record ReplicaReadStats(LongAdder served, LongAdder fallbacks) {
  public ReplicaReadStats() {
    this(new LongAdder(), new LongAdder());
  }
}
