package io.vedette.node.proxy.upstream.queue;

import io.vedette.node.proxy.upstream.link.LinkContext;

/** The services that an event loop provides to queued commands. */
public interface QueueContext extends LinkContext {
  /** The time of {@link #nowMs} in nanoseconds. */
  long nowNs();

  CommandPool pool();

  CommandRouting commandRouting();

  FailoverBufferLimit bufferLimit();

  /** Returns a new id for a request that a push frame answers. */
  long nextWaitId();

  /** Runs a task at the end of this loop iteration, before the connections send their batches. */
  void beforeFlush(Runnable task);

  /** Runs a task after a delay; returns an action that cancels it. */
  Runnable after(long delayMs, Runnable task);
}
