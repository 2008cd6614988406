package io.vedette.node.proxy.upstream;

import io.vedette.node.proxy.upstream.queue.FailoverBufferLimit;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.QueueContext;
import io.vedette.node.proxy.upstream.subscription.SubscriptionContext;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.topology.Topology;

/** The services that an event loop provides to its upstream connections. */
public interface UpstreamContext extends SubscriptionContext, QueueContext {

  /** The time of {@link #nowMs} in nanoseconds. */
  long nowNs();

  Topology topology();

  FailoverBufferLimit bufferLimit();

  /** Whether a connection for one client leaves enough file descriptors for the cluster. */
  boolean hasRoomForConnection();

  /** Returns a new id for a request that a push frame answers. */
  long nextWaitId();

  /** Schedules a flush of the connection at the end of this loop iteration. */
  void markDirty(UpstreamConnection upstream);

  /** Whether the connection's shard owns all keys of a queued request. */
  boolean isRoutedCorrectly(UpstreamConnection upstream, CommandBatch request);

  /** Whether a rerouted request becomes a cross-shard transaction. */
  boolean needsTransaction(CommandBatch request);

  /** Forwards a misrouted command to the shards that own its keys. */
  void reroute(UpstreamConnection upstream, PendingCommand misroutedCommand);

  /** Called when per-user policies have changed. */
  void policiesChanged();

  /** An upstream connection for clients' commands has a new socket. */
  void onUpstreamConnected(UpstreamConnection upstream);

  /** An upstream connection for clients' commands has lost its socket. */
  void onUpstreamLost();

  /** Handles an invalidation push frame; returns false for any other frame. */
  boolean handleInvalidation(byte[] bytes, int from, int to);
}
