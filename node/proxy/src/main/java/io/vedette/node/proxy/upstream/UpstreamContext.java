package io.vedette.node.proxy.upstream;

import io.vedette.node.proxy.script.KnownScripts;
import io.vedette.node.proxy.upstream.queue.QueueContext;
import io.vedette.node.proxy.upstream.subscription.SubscriptionContext;
import io.vedette.protocol.topology.Topology;
import io.vedette.store.client.SlowLogRules;

/** The services that an event loop provides to its upstream connections. */
public interface UpstreamContext extends SubscriptionContext, QueueContext {

  /** Applies the slow log settings that a master has reported. */
  void setSlowLogRules(SlowLogRules rules);

  /** Called when a master reports whether its {@code confirm-writes} differs from {@code no}. */
  void setConfirmsWrites(boolean confirmsWrites);

  Topology topology();

  KnownScripts scripts();

  /** Whether no forwarded message has been published since a write stopped waiting for one. */
  boolean isChannelShardOverdue();

  void setChannelShardOverdue(boolean isOverdue);

  /** Whether a connection for one client leaves enough file descriptors for the cluster. */
  boolean hasRoomForConnection();

  /** Schedules a flush of the connection at the end of this loop iteration. */
  void flushLater(UpstreamConnection upstream);

  /** Called when per-user policies have changed. */
  void policiesChanged();

  /** An upstream connection for clients' commands has a new socket. */
  void onUpstreamConnected(UpstreamConnection upstream);

  /** An upstream connection for clients' commands has lost its socket. */
  void onUpstreamLost();

  /** Handles an invalidation push frame; returns false for any other frame. */
  boolean handleInvalidation(byte[] bytes, int from, int to);
}
