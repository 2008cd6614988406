package io.vedette.node.machine;

import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Stalls a thread whose garbage has grown the heap beyond its budget, until the collector catches
 * up. ZGC does that only at the maximum heap size, and exceeds a soft limit under load.
 * Thread-safe.
 */
final class AllocationStall {
  /** The longest stall. It is well below the default failure detection time. */
  static final int MAX_STALL_MS = 100;

  /** If young collections have not ended a stall by this time, the garbage is probably old. */
  private static final int FULL_COLLECTION_AFTER_MS = 20;

  /** The room for garbage in a heap whose live objects alone exceed the budget. */
  private static final long MIN_SLACK_BYTES = 32L << 20;

  /** A large heap gets this fraction of its size instead. */
  private static final int SLACK_DIVISOR = 16;

  private final LongSupplier usedBytes;
  private final Runnable collectGarbage;

  /** Above the budget only until the heap has shrunk to it, because waiting would free nothing. */
  private long toleratedBytes = Long.MAX_VALUE;

  /**
   * @param usedBytes measures the heap's objects, including garbage
   */
  AllocationStall(LongSupplier usedBytes, Runnable collectGarbage) {
    this.usedBytes = usedBytes;
    this.collectGarbage = collectGarbage;
  }

  /** Tolerates the old generation that has survived a full collection. */
  synchronized void onFullCollection(long survivedBytes) {
    toleratedBytes = withSlack(survivedBytes);
  }

  /** Returns at once unless the heap is over this budget. */
  void awaitRoom(long budgetBytes) {
    for (int ms = 0; ms < MAX_STALL_MS && checkExceeded(budgetBytes); ms++) {
      if (ms >= FULL_COLLECTION_AFTER_MS) {
        collectGarbage.run();
      }
      LockSupport.parkNanos(1_000_000);
    }
  }

  private synchronized boolean checkExceeded(long budgetBytes) {
    long bytes = usedBytes.getAsLong();
    toleratedBytes = Math.max(budgetBytes, Math.min(toleratedBytes, withSlack(bytes)));
    return bytes > toleratedBytes;
  }

  private static long withSlack(long bytes) {
    return bytes + Math.max(MIN_SLACK_BYTES, bytes / SLACK_DIVISOR);
  }
}
