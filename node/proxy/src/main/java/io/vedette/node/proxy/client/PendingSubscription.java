package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.subscription.SubscriptionWaiter;
import io.vedette.store.channel.ChannelKind;
import io.vedette.store.channel.ChannelName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A client's subscription that some shards have not confirmed yet. It buffers the messages that
 * arrive before the last confirmation. Confined to its event loop.
 */
final class PendingSubscription implements SubscriptionWaiter {
  private final LoopSubscribers subscribers;
  final ProxySession session;
  final PendingCommand place;
  final ChannelKind kind;
  final List<ChannelName> names;
  final long sinceMs;

  /** The number of outstanding confirmations, one per name and shard. */
  private int missing;

  private final List<byte[]> early = new ArrayList<>(0);
  private long earlyBytes;

  PendingSubscription(
      LoopSubscribers subscribers,
      ProxySession session,
      PendingCommand place,
      ChannelKind kind,
      List<ChannelName> names,
      long sinceMs) {
    this.subscribers = subscribers;
    this.session = session;
    this.place = place;
    this.kind = kind;
    this.names = names;
    this.sinceMs = sinceMs;
  }

  @Override
  public void expectConfirmation() {
    missing++;
  }

  @Override
  public void onConfirmed() {
    if (--missing == 0) {
      subscribers.onConfirmed(this);
    }
  }

  /** Buffers a message that arrived early, for delivery after the confirmation. */
  void keep(byte[] bytes, int from, int to) {
    early.add(Arrays.copyOfRange(bytes, from, to));
    earlyBytes += to - from;
    if (session.output.exceedsPushLimit(earlyBytes)) {
      session.closeNow();
    }
  }

  /** Returns the buffered messages. */
  List<byte[]> early() {
    return early;
  }

  boolean isConfirmed() {
    return missing == 0;
  }
}
