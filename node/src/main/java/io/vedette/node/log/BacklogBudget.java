package io.vedette.node.log;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;

/**
 * Limits the backlogs of a node's shard copies to the most recent bytes of all their logs together.
 * Each backlog thus covers the same period, and a copy's share follows its write rate. Thread-safe.
 */
public final class BacklogBudget {
  /** The budget grows with the data, because the full resyncs that it prevents do too. */
  private static final int DATA_BYTES_PER_BYTE = 16;

  private final long minBytes;
  private final LongSupplier dataBytes;
  private final LongUnaryOperator addWrittenBytes;
  private final BooleanSupplier areLogsTooLarge;

  /**
   * @param minBytes the budget of a node with little data
   * @param dataBytes the memory that the node's copies use
   * @param addWrittenBytes adds to a counter that all of the node's threads share, and returns it
   * @param areLogsTooLarge whether the logs take memory that the node needs for its data
   */
  public BacklogBudget(
      long minBytes,
      LongSupplier dataBytes,
      LongUnaryOperator addWrittenBytes,
      BooleanSupplier areLogsTooLarge) {
    this.areLogsTooLarge = areLogsTooLarge;
    this.minBytes = minBytes;
    this.dataBytes = dataBytes;
    this.addWrittenBytes = addWrittenBytes;
  }

  /** Whether a log may exceed the budget to keep bytes for a follower that may reconnect. */
  public boolean allowsExceptions() {
    return !areLogsTooLarge.getAsBoolean();
  }

  /** Counts bytes that a log has received, and returns their end position among all logs. */
  long record(int bytes) {
    return addWrittenBytes.applyAsLong(bytes);
  }

  /** Returns the position up to which recorded bytes no longer fit into the budget. */
  long expiredPosition() {
    return record(0) - Math.max(minBytes, dataBytes.getAsLong() / DATA_BYTES_PER_BYTE);
  }
}
