package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.queue.WaitLocation;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Records whether a client is blocked on keys, so that it can be unblocked. Confined to the
 * client's event loop, except where a method says otherwise.
 */
final class ClientWait {
  private static final long NONE = 0;

  private final Executor loop;

  /**
   * The wait's ID at its location. A thread that ends the wait early takes the ID atomically, so
   * that the wait ends only once.
   */
  private final AtomicLong id = new AtomicLong(NONE);

  private WaitLocation location;

  /**
   * @param loop the client's event loop
   */
  ClientWait(Executor loop) {
    this.loop = loop;
  }

  /** Records that the command has blocked. Wait IDs start at 1. */
  void onBlocked(WaitLocation at, long waitId) {
    location = at;
    id.set(waitId);
  }

  void onUnblocked() {
    location = null;
    id.set(NONE);
  }

  void onClientDisconnected() {
    if (location != null) {
      location.onClientDisconnected();
    }
  }

  /** Whether the client is known to be blocked. Thread-safe. */
  boolean isWaiting() {
    return id.get() != NONE;
  }

  /**
   * Ends the wait early, as CLIENT UNBLOCK does. If the shard has already served the command, that
   * reply stands. Thread-safe.
   *
   * @return false if the client is not blocked
   */
  boolean unblock(boolean byError) {
    long taken = id.getAndSet(NONE);
    if (taken == NONE) {
      return false;
    }
    loop.execute(() -> {
      if (location != null) {
        location.interruptWait(taken, byError);
      }
    });
    return true;
  }
}
