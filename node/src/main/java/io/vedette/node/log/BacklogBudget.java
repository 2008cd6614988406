package io.vedette.node.log;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Limits the backlogs of a node's shard copies to the most recent bytes of all their logs together.
 * Each backlog thus covers the same period, and a copy's share follows its write rate. Thread-safe.
 */
public final class BacklogBudget {
  /** The budget grows with the data, because the full resyncs that it prevents do too. */
  private static final int DATA_BYTES_PER_BYTE = 16;

  private final long minBytes;
  private final LongSupplier dataBytes;
  private final AtomicLong writtenBytes = new AtomicLong();

  /**
   * @param minBytes the budget of a node with little data
   * @param dataBytes the memory that the node's copies use
   */
  public BacklogBudget(long minBytes, LongSupplier dataBytes) {
    this.minBytes = minBytes;
    this.dataBytes = dataBytes;
  }

  /** Counts bytes that a log has received, and returns their end position among all logs. */
  long record(int bytes) {
    return writtenBytes.addAndGet(bytes);
  }

  /** Returns the position up to which recorded bytes no longer fit into the budget. */
  long expiredPosition() {
    return writtenBytes.get() - Math.max(minBytes, dataBytes.getAsLong() / DATA_BYTES_PER_BYTE);
  }
}
