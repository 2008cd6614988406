package io.vedette.node.proxy.upstream.link;

/** The services that an event loop provides to every connection to a shard. */
public interface LinkContext {
  /** Monotonic milliseconds, as of the loop's last input. */
  long nowMs();

  /** Returns a random number from 0 (inclusive) to the bound (exclusive). */
  int randomBelow(int bound);

  /** Opens a socket and reports the outcome to its owner. */
  UpstreamSocket connect(SocketOwner upstream);

  /** Schedules a tick for all upstream connections. */
  void scheduleTick();
}
