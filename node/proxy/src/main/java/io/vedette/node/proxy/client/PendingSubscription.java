package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.subscription.SubscriptionWaiter;
import io.vedette.store.channel.ChannelKind;
import io.vedette.store.channel.ChannelName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A client's pipelined subscriptions of one kind that some shards have not confirmed yet. It
 * buffers the messages that arrive before the last confirmation. Confined to its event loop.
 */
final class PendingSubscription implements SubscriptionWaiter {
  /** One command, with its entry in the reply order. */
  record Request(PendingCommand place, List<ChannelName> names) {}

  private final LoopSubscribers subscribers;
  final ProxySession session;
  final List<Request> requests = new ArrayList<>(1);
  final ChannelKind kind;
  final Set<ChannelName> names = new LinkedHashSet<>();
  final long sinceMs;

  /** The number of outstanding confirmations, one per name and shard. */
  private int missing;

  private final List<byte[]> early = new ArrayList<>(0);
  private long earlyBytes;

  PendingSubscription(
      LoopSubscribers subscribers, ProxySession session, ChannelKind kind, long sinceMs) {
    this.subscribers = subscribers;
    this.session = session;
    this.kind = kind;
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
