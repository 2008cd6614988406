package io.vedette.node.engine.socket;

import io.vedette.protocol.resp.CommandBatch;
import io.vedette.runtime.memory.MemoryLedger;
import java.util.ArrayDeque;

/**
 * Pools command batches, so that an idle connection holds none and a busy one allocates none,
 * whatever the size of its values. Confined to one event loop.
 */
final class BatchPool {
  /** Batches kept; more are left to the garbage collector. */
  private static final int MAX_POOLED = 256;

  /** Batches up to this size do not count toward {@link #maxLargeBytes}. */
  private static final int SMALL_BYTES = 64 * 1024;

  private final ArrayDeque<CommandBatch> free = new ArrayDeque<>();
  private int largeBytes;

  CommandBatch take() {
    CommandBatch batch = free.pollLast();
    if (batch == null) {
      return new CommandBatch().enableLargeValues();
    }
    largeBytes -= large(batch);
    return batch;
  }

  void returnToPool(CommandBatch batch) {
    batch.clear(Math.max(SMALL_BYTES, maxLargeBytes() - largeBytes));
    if (free.size() < MAX_POOLED) {
      largeBytes += large(batch);
      free.addLast(batch);
    }
  }

  /** Returns the limit for the total size of larger pooled batches. It is lower on a small heap. */
  static int maxLargeBytes() {
    long heapBytes = MemoryLedger.ofProcess().budgets().heap().heapBytes();
    return (int) Math.min(16 * 1024 * 1024, heapBytes / 64);
  }

  private static int large(CommandBatch batch) {
    int bytes = batch.heldBytes();
    return bytes > SMALL_BYTES ? bytes : 0;
  }
}
