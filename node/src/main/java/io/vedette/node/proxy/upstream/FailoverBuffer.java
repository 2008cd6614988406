package io.vedette.node.proxy.upstream;

/** Accounts for one upstream connection's share of the {@link FailoverBufferLimit}. */
final class FailoverBuffer {
  private final FailoverBufferLimit parking;
  private long bytes;

  FailoverBuffer(FailoverBufferLimit parking) {
    this.parking = parking;
  }

  /** Takes room for a new command; false if there is not enough. */
  boolean tryEnter(long length) {
    if (!parking.tryPark(length)) {
      return false;
    }
    bytes += length;
    return true;
  }

  /** Takes room for one that was accepted before. */
  void enter(long length) {
    parking.park(length);
    bytes += length;
  }

  /**
   * Removes the first command that has waited too long; null if there is none. The word that a wait
   * is to end stays: without it the shard would serve a client that is gone.
   */
  PendingCommand takeExpired(PendingQueue queue, int firstUnsent, long nowMs) {
    int first = firstUnsent;
    while (first < queue.size() && queue.get(first).kind == PendingCommand.Kind.UNBLOCK) {
      first++;
    }
    if (first == queue.size() || nowMs - queue.get(first).sinceMs < parking.timeoutMs()) {
      return null;
    }
    PendingCommand expired = queue.remove(first);
    bytes -= expired.requestBytes();
    parking.leave(expired.requestBytes());
    return expired;
  }

  /** Nothing waits any more. */
  void clear() {
    if (bytes > 0) {
      parking.leave(bytes);
      bytes = 0;
    }
  }

  /** Everything in the queue from that index on waits now, and nothing else. */
  void recount(PendingQueue queue, int firstUnsent) {
    clear();
    for (int i = firstUnsent; i < queue.size(); i++) {
      bytes += queue.get(i).requestBytes();
    }
    parking.park(bytes);
  }
}
