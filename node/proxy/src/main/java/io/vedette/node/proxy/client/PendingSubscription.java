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
final class PendingSubscription {
  /** One command, with its entry in the reply order. */
  record Request(PendingCommand place, List<ChannelName> names) {}

  private final LoopSubscribers subscribers;
  final ProxySession session;
  final List<Request> requests = new ArrayList<>(1);
  final ChannelKind kind;
  final Set<ChannelName> names = new LinkedHashSet<>();
  final long sinceMs;

  /** The confirmations of the shards that carry the messages. */
  final Confirmations required = new Confirmations();

  /** The confirmations of the other shards, where only direct clients can publish. */
  final Confirmations optional = new Confirmations();

  private final List<byte[]> early = new ArrayList<>(0);
  private long earlyBytes;

  PendingSubscription(
      LoopSubscribers subscribers, ProxySession session, ChannelKind kind, long sinceMs) {
    this.subscribers = subscribers;
    this.session = session;
    this.kind = kind;
    this.sinceMs = sinceMs;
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
    return required.isComplete() && optional.isComplete();
  }

  /** Counts outstanding confirmations, one per name and shard. */
  final class Confirmations implements SubscriptionWaiter {
    private int missing;

    @Override
    public void expectConfirmation() {
      missing++;
    }

    @Override
    public void onConfirmed() {
      missing--;
      if (isConfirmed()) {
        subscribers.onConfirmed(PendingSubscription.this);
      }
    }

    boolean isComplete() {
      return missing == 0;
    }
  }
}
