package io.vedette.node.subsystem.memory;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;

/**
 * Divides a process's memory equally among its shard copies. A master must not use memory that
 * other copies leave free, because its replicas run on nodes where that memory may be taken.
 */
public final class MemoryShare {
  private final long roomBytes;
  private final LongConsumer changes;
  private final AtomicInteger copies = new AtomicInteger();

  /**
   * Divides what there is.
   *
   * @param roomBytes most that all copies together may hold, whatever is configured
   * @param changes told by all of them how many bytes more, or less, they hold
   */
  public MemoryShare(long roomBytes, LongConsumer changes) {
    this.roomBytes = roomBytes;
    this.changes = changes;
  }

  /** A copy holds so many bytes more, or less, than before. */
  void changed(long moreBytes) {
    changes.accept(moreBytes);
  }

  /** There is one copy more. */
  public void joined() {
    copies.incrementAndGet();
  }

  /** There is one copy less. */
  public void left() {
    copies.decrementAndGet();
  }

  /**
   * Returns one copy's share of a configured limit. With 0 (no limit), one copy may use all
   * available memory.
   */
  long of(long limitBytes) {
    return limitBytes == 0
        ? roomBytes
        : Math.min(limitBytes, roomBytes) / Math.max(1, copies.get());
  }
}
