package io.vedette.node.proxy.upstream.queue;

import io.vedette.runtime.memory.MemoryBudgets;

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
   * Removes the first command that has timed out; null if there is none. Unblock requests never
   * expire, or the shard would serve a disconnected client.
   */
  public PendingCommand takeExpired(PendingQueue queue, int firstUnsent, long nowMs) {
    int first = firstUnsent;
    while (first < queue.size() && queue.get(first).kind == PendingCommand.Kind.UNBLOCK) {
      first++;
    }
    if (first == queue.size() || nowMs - queue.get(first).sinceMs < parking.timeoutMs()) {
      return null;
    }
    PendingCommand expired = queue.remove(first);
    bytes -= counted(expired.requestBytes());
    parking.leave(counted(expired.requestBytes()));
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
      bytes += counted(queue.get(i).requestBytes());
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
