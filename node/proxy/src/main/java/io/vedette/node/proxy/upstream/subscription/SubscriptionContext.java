package io.vedette.node.proxy.upstream.subscription;

import io.vedette.node.proxy.upstream.link.LinkContext;
import io.vedette.store.channel.ChannelKind;
import io.vedette.store.channel.ChannelName;

/** The services that an event loop provides to its Pub/Sub connections. */
public interface SubscriptionContext extends LinkContext {
  /** Schedules a flush of every {@link SubscriptionConnection} at the end of this iteration. */
  void flushSubscriptions();

  /** Delivers a message to the subscribers of a name. May modify the frame's first byte. */
  void deliver(ChannelKind kind, ChannelName name, byte[] bytes, int from, int to);

  /** Called when subscribers may have missed messages of a shard. */
  void onMessagesMissed(String shard, String reason);

  MessageOrder messageOrder();
}
