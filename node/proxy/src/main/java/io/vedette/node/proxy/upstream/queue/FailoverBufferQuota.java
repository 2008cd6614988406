package io.vedette.node.proxy.upstream.queue;

import io.vedette.runtime.memory.MemoryBudgets;
import java.util.function.Predicate;

/** Accounts for one upstream connection's share of the {@link FailoverBufferLimit}. */
public final class FailoverBufferQuota {
  private final FailoverBufferLimit parking;
  private long bytes;

  public FailoverBufferQuota(FailoverBufferLimit parking) {
    this.parking = parking;
  }

  /** Reserves space for a new command; returns false if the limit would be exceeded. */
  public boolean tryEnter(long requestBytes) {
    long length = counted(requestBytes);
    if (!parking.tryPark(length)) {
      return false;
    }
    bytes += length;
    return true;
  }

  /** Reserves space for a command that was already accepted, ignoring the limit. */
  public void enter(long requestBytes) {
    long length = counted(requestBytes);
    parking.park(length);
    bytes += length;
  }

  /**
   * Removes and returns the first unsent command if it has timed out; otherwise null. Unblock
   * requests never expire, or the shard would serve a disconnected client.
   */
  public PendingCommand takeFirstIf(
      PendingQueue queue, int firstUnsent, Predicate<PendingCommand> isOverdue) {
    int first = firstUnsent;
    while (first < queue.size() && queue.get(first).kind() == PendingCommand.Kind.UNBLOCK) {
      first++;
    }
    if (first == queue.size() || !isOverdue.test(queue.get(first))) {
      return null;
    }
    PendingCommand expired = queue.remove(first);
    // A heartbeat may not have been counted.
    long freed = Math.min(bytes, counted(expired.request().totalBytes()));
    bytes -= freed;
    parking.leave(freed);
    return expired;
  }

  /** Releases all reserved space. */
  public void clear() {
    if (bytes > 0) {
      parking.leave(bytes);
      bytes = 0;
    }
  }

  /** Resets the reservation to the size of the unsent commands. */
  public void recount(PendingQueue queue, int firstUnsent) {
    clear();
    for (int i = firstUnsent; i < queue.size(); i++) {
      bytes += counted(queue.get(i).request().totalBytes());
    }
    parking.park(bytes);
  }

  /**
   * A large command also waits for its own connection to a healthy master. The memory ledger limits
   * it.
   */
  private static long counted(long requestBytes) {
    return requestBytes < MemoryBudgets.DEDICATED_BYTES ? requestBytes : 0;
  }
}
