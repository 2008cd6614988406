package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.WaitLocation;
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

  /** The shard has said that the command waits, under an id from 1. */
  void onBlocked(WaitLocation at, long waitId) {
    location = at;
    id.set(waitId);
  }

  void onUnblocked() {
    location = null;
    id.set(NONE);
  }

  /** The client is gone. */
  void onClientDisconnected() {
    if (location != null) {
      location.onClientDisconnected();
    }
  }

  /** Whether it waits, as far as is known here. From any thread. */
  boolean isWaiting() {
    return id.get() != NONE;
  }

  /**
   * Ends it before the time, as CLIENT UNBLOCK does. Only the shard knows whether the command has
   * been served meanwhile; then that is its end. From any thread.
   *
   * @return false if nothing waits
   */
  boolean unblock(boolean byError) {
    long taken = id.getAndSet(NONE);
    if (taken == NONE) {
      return false;
    }
    loop.execute(
        () -> {
          if (location != null) {
            location.interruptWait(taken, byError);
          }
        });
    return true;
  }
}
