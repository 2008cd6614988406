package io.vedette.node.proxy.upstream.queue;

import java.util.ArrayList;
import java.util.List;

/**
 * Stands for an event that a client's next Pub/Sub messages must follow, although its writes no
 * longer wait for it: the publication of a forwarded message, or the confirmation of subscriptions.
 * Confined to its event loop.
 */
public final class MessageGate {
  /** How long a write waits for the shard that only carries its messages. */
  public static final long MAX_WRITE_DELAY_MS = 250;

  private final List<Runnable> waiters = new ArrayList<>(0);
  private boolean isOpen;

  boolean isOpen() {
    return isOpen;
  }

  /** Runs a task when the gate opens. The gate must be closed. */
  public void afterOpen(Runnable task) {
    waiters.add(task);
  }

  public void open() {
    isOpen = true;
    waiters.forEach(Runnable::run);
    waiters.clear();
  }
}
