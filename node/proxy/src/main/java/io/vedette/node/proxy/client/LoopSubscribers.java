package io.vedette.node.proxy.client;

import io.vedette.node.proxy.client.PendingSubscription.Request;
import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.subscription.SubscriptionConnection;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.channel.ChannelKind;
import io.vedette.store.channel.ChannelName;
import io.vedette.store.channel.PubSubFrames;
import io.vedette.store.channel.SubscriberIndex;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the Pub/Sub subscriptions of an event loop's clients and delivers messages to them.
 *
 * <p>The proxy publishes a message on the shard that owns the channel's slot. However, a client
 * connected directly to a shard can publish to any channel there, and each shard publishes its own
 * keyspace notifications. Every name is therefore subscribed to on every shard. A subscription is
 * confirmed when the shards that carry its messages have confirmed it. It waits only briefly for
 * the others. The class does no I/O.
 */
public final class LoopSubscribers {
  private static final Logger LOG = LoggerFactory.getLogger("Proxy");
  private static final long LOG_INTERVAL_MS = 1_000;

  /** How long a subscription waits for the shards that do not carry its messages. */
  private static final long OPTIONAL_WAIT_MS = 250;

  private static final byte[] NOTIFICATION_PREFIX = ReplyBytes.ascii("__key");
  private static final byte[] SUBKEY_PREFIX = ReplyBytes.ascii("__subkey");

  private final ProxyCore core;
  private final SubscriberIndex<ProxySession> index = new SubscriberIndex<>();
  private final Set<PendingSubscription> unconfirmed = new LinkedHashSet<>();

  /** Pending subscriptions by name. These names must stay subscribed on the shards. */
  private final SubscriberIndex<PendingSubscription> expected = new SubscriberIndex<>();

  private boolean closesOnLoss;
  private boolean isClosePending;
  private int checkedHandovers;
  private final Map<String, Long> nextLogMs = new HashMap<>();

  LoopSubscribers(ProxyCore core) {
    this.core = core;
  }

  /** Whether the client waits for shards to confirm a subscription. */
  public boolean isSubscribing(ProxySession session) {
    return session.subscribing != null;
  }

  /**
   * Whether a subscription can share the wait of the client's unconfirmed ones. They must have
   * arrived together, so that a stream of commands cannot postpone the first reply.
   */
  public boolean mayJoin(ProxySession session, ChannelKind kind) {
    return session.subscribing instanceof PendingSubscription pending
        && pending.kind == kind
        && pending.sinceMs == core.nowMs();
  }

  /** Subscribes a client, and replies when the shards have confirmed. */
  public void subscribe(ProxySession session, ChannelKind kind, List<ChannelName> names) {
    if (session.subscribing == null) {
      session.subscribing = new PendingSubscription(this, session, kind, core.nowMs());
      unconfirmed.add(session.subscribing);
    }
    PendingSubscription who = session.subscribing;
    who.requests.add(new Request(session.begin(PendingCommand.Kind.READ, 0), names));
    for (ChannelName name : names) {
      if (who.names.add(name)) {
        expected.add(kind, name, who);
        upstreams().forEach(upstream -> want(upstream, name, who));
      }
    }
    if (who.isConfirmed()) {
      onConfirmed(who);
    } else {
      core.scheduleTick();
    }
  }

  private void want(SubscriptionConnection upstream, ChannelName name, PendingSubscription who) {
    byte[] bytes = name.bytes();
    int owner =
        who.kind == ChannelKind.SHARD_CHANNEL
            ? core.routing().shardOf(bytes, 0, bytes.length)
            : core.routing().shardOfChannel(bytes, 0, bytes.length);
    if (mayComeFromAnyShard(who.kind, bytes) || owner == upstream.shard().index()) {
      upstream.want(who.kind, name, who.required);
    } else {
      boolean isAwaited = who.kind == ChannelKind.CHANNEL && !upstream.isOverdue();
      upstream.want(who.kind, name, isAwaited ? who.optional : null);
    }
  }

  private boolean mayComeFromAnyShard(ChannelKind kind, byte[] name) {
    return switch (kind) {
      case PATTERN -> true;
      // During a reshard, the channel's slot may have moved before this proxy learns of it.
      case CHANNEL ->
          ReplyBytes.startsWith(NOTIFICATION_PREFIX, name, 0, name.length)
              || ReplyBytes.startsWith(SUBKEY_PREFIX, name, 0, name.length)
              || !core.routing().topology().moves().isEmpty();
      case SHARD_CHANNEL -> false;
    };
  }

  private List<SubscriptionConnection> upstreams() {
    List<SubscriptionConnection> all = new ArrayList<>();
    for (int i = 0; i < core.routing().shards(); i++) {
      all.add(core.shard(i).subscriptions());
    }
    return all;
  }

  /** Called when the shards have confirmed all names. */
  void onConfirmed(PendingSubscription who) {
    removePending(who);
    complete(who);
  }

  private void removePending(PendingSubscription who) {
    unconfirmed.remove(who);
    who.names.forEach(name -> expected.remove(who.kind, name, who));
    who.session.subscribing = null;
  }

  private void complete(PendingSubscription who) {
    ProxySession session = who.session;
    // Register all names first, because a reply can close the session.
    List<byte[]> replies = new ArrayList<>();
    who.requests.forEach(request -> replies.add(register(session, who.kind, request.names())));
    session.info().setSubscriptionCounts(session.subscriptions);
    for (int i = 0; i < replies.size(); i++) {
      PendingCommand place = who.requests.get(i).place();
      // Confirmations reach the client in any reply mode.
      place.slot().setMuted(false);
      place.answer(replies.get(i));
    }
    who.early().forEach(message -> session.output.push(message, 0, message.length));
  }

  /** Starts to deliver messages to the client, and returns its confirmations. */
  private byte[] register(ProxySession session, ChannelKind kind, List<ChannelName> names) {
    ReplyBuffer out = core.scratch();
    out.protocol(session.protocol());
    for (ChannelName name : names) {
      if (session.subscriptions.add(kind, name)) {
        index.add(kind, name, session);
        reportSubscriberCounts(kind, name);
      }
      PubSubFrames.subscribed(out, kind, name, session.subscriptions.reportedCount(kind));
    }
    return out.toByteArray();
  }

  /** Unsubscribes from the names, or from all of this kind if none, and writes the replies. */
  public void unsubscribe(
      ProxySession session, ChannelKind kind, List<ChannelName> names, ReplyBuffer out) {
    List<ChannelName> ending = names.isEmpty() ? session.subscriptions.names(kind) : names;
    if (ending.isEmpty()) {
      PubSubFrames.unsubscribed(out, kind, null, session.subscriptions.reportedCount(kind));
    }
    for (ChannelName name : ending) {
      end(session, kind, name);
      PubSubFrames.unsubscribed(out, kind, name, session.subscriptions.reportedCount(kind));
    }
    session.info().setSubscriptionCounts(session.subscriptions);
  }

  private void end(ProxySession session, ChannelKind kind, ChannelName name) {
    if (session.subscriptions.remove(kind, name)) {
      index.remove(kind, name, session);
      if (!unsubscribeIfUnused(kind, name)) {
        reportSubscriberCounts(kind, name);
      }
    }
  }

  private boolean unsubscribeIfUnused(ChannelKind kind, ChannelName name) {
    boolean drops = index.subscribers(kind, name) == 0 && expected.subscribers(kind, name) == 0;
    if (drops) {
      upstreams().forEach(upstream -> upstream.drop(kind, name));
    }
    return drops;
  }

  /**
   * Reports the subscriber count to the shards, so that PUBLISH counts clients instead of event
   * loops.
   */
  private void reportSubscriberCounts(ChannelKind kind, ChannelName name) {
    int count = Math.max(1, index.subscribers(kind, name));
    upstreams().forEach(upstream -> upstream.subscriberCount(kind, name, count));
  }

  /** Removes the subscriptions of a client that has disconnected or sent RESET. */
  public void leave(ProxySession session) {
    if (session.subscribing != null) {
      giveUp(session.subscribing);
    }
    if (!session.subscriptions.isEmpty()) {
      for (ChannelKind kind : ChannelKind.values()) {
        session.subscriptions.names(kind).forEach(name -> end(session, kind, name));
      }
      session.info().setSubscriptionCounts(session.subscriptions);
    }
  }

  private void giveUp(PendingSubscription who) {
    removePending(who);
    for (ChannelName name : who.names) {
      for (SubscriptionConnection upstream : upstreams()) {
        upstream.forget(who.kind, name, who.required);
        upstream.forget(who.kind, name, who.optional);
      }
      unsubscribeIfUnused(who.kind, name);
    }
  }

  private static boolean hasAny(SubscriberIndex<?> subscriptions) {
    return Stream.of(ChannelKind.values()).anyMatch(kind -> subscriptions.names(kind) > 0);
  }

  /** Subscribes on shards that are new. */
  void onTopology() {
    if (checkedHandovers != core.shards().handovers()) {
      checkedHandovers = core.shards().handovers();
      reportSkippedOwners();
    }
    if (hasAny(index)) {
      upstreams().forEach(SubscriptionConnection::requestReplayIfNew);
    }
    List<PendingSubscription> waiting = List.copyOf(unconfirmed);
    List<Runnable> requests = new ArrayList<>();
    for (PendingSubscription who : waiting) {
      for (ChannelName name : who.names) {
        for (SubscriptionConnection upstream : upstreams()) {
          if (!upstream.wants(who.kind, name)) {
            requests.add(() -> want(upstream, name, who));
          }
        }
      }
    }
    requests.forEach(Runnable::run);
    for (ChannelKind kind : ChannelKind.values()) {
      for (ChannelName name : index.allNames(kind)) {
        upstreams().forEach(upstream -> upstream.want(kind, name, null));
        reportSubscriberCounts(kind, name);
      }
    }
  }

  private void reportSkippedOwners() {
    for (ChannelName name : index.allNames(ChannelKind.CHANNEL)) {
      byte[] bytes = name.bytes();
      ShardState owner = core.shard(core.routing().shardOfChannel(bytes, 0, bytes.length));
      if (owner.subscriptions().hasSkipped(ChannelKind.CHANNEL, name)) {
        onMessagesMissed(owner.name(), "it has received slots before confirming a subscription");
      }
    }
  }

  /** Sets whether subscribers are disconnected when they may have missed messages. */
  public void setClosesOnLoss(boolean closes) {
    closesOnLoss = closes;
  }

  void onMessagesMissed(String shard, String reason) {
    if (!hasAny(index) && !hasAny(expected)) {
      return;
    }
    if (core.nowMs() >= nextLogMs.getOrDefault(shard, Long.MIN_VALUE)) {
      nextLogMs.put(shard, core.nowMs() + LOG_INTERVAL_MS);
      LOG.warn("Subscribers may have missed messages of {}: {}", shard, reason);
    }
    isClosePending = closesOnLoss;
    core.scheduleTick();
  }

  /**
   * Disconnects the subscribers that may have missed messages. It runs outside the connection's
   * callbacks, because closing a client changes subscriptions.
   */
  void closeAfterLoss(ProxyCore.Shell loop) {
    if (isClosePending) {
      isClosePending = false;
      List<ProxySession> all = new ArrayList<>();
      loop.sessions().forEach(all::add);
      all.stream()
          .filter(session -> !session.subscriptions.isEmpty())
          .forEach(ProxySession::closeNow);
    }
  }

  /** Ends the waits that have timed out; returns whether it needs another tick. */
  boolean tick() {
    long timeoutMs = core.bufferLimit().timeoutMs();
    for (PendingSubscription who : List.copyOf(unconfirmed)) {
      boolean isOverdue = core.bufferLimit().remainingMs(who.sinceMs, core.nowMs()) <= 0;
      if (who.required.isComplete()
          && (isOverdue || core.nowMs() - who.sinceMs >= OPTIONAL_WAIT_MS)) {
        for (SubscriptionConnection upstream : upstreams()) {
          who.names.forEach(name -> upstream.timeOut(who.kind, name, who.optional));
        }
        onConfirmed(who);
      } else if (isOverdue) {
        giveUp(who);
        byte[] error =
            ("-MASTERDOWN Not all shards could be reached for "
                    + timeoutMs
                    + " ms: the command was not executed.\r\n")
                .getBytes(StandardCharsets.US_ASCII);
        who.requests.forEach(request -> request.place().answer(error));
      }
    }
    return !unconfirmed.isEmpty();
  }

  /**
   * Delivers a message to its subscribers.
   *
   * @param name the channel or pattern that was subscribed to on the shard
   * @param bytes the frame, whose first byte is changed for RESP2 clients
   */
  void deliver(ChannelKind kind, ChannelName name, byte[] bytes, int from, int to) {
    index.forEach(
        kind,
        name,
        session -> {
          bytes[from] = (byte) (session.protocol() == 3 ? '>' : '*');
          session.output.pushMessage(bytes, from, to);
        });
    expected.forEach(
        kind,
        name,
        who -> {
          if (!who.session.subscriptions.has(kind, name)) {
            bytes[from] = (byte) (who.session.protocol() == 3 ? '>' : '*');
            who.keep(bytes, from, to);
          }
        });
  }
}
