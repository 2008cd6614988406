package io.vedette.node.subsystem.pubsub;

import io.vedette.node.stats.StatsSink;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.channel.ChannelKind;
import io.vedette.store.channel.ChannelName;
import io.vedette.store.channel.PubSubFrames;
import io.vedette.store.channel.SubscriberIndex;
import io.vedette.store.channel.Subscriptions;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ServerContext;
import io.vedette.store.command.Session;
import io.vedette.store.event.KeyspaceEvents;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Tracks the Pub/Sub subscribers of one shard copy and delivers messages to them. Confined to the
 * shard's thread.
 */
public final class PubSub implements KeyspaceEvents.Publisher, HeldMessages {
  private static final int KEPT_FRAME_BYTES = 64 * 1024;

  private final ServerContext server;
  private final MessageOutbox outbox;
  private final SubscriberIndex<Session> index = new SubscriberIndex<>();
  private final ReplyBuffer frame = new ReplyBuffer();

  /** The deliveries of held messages. */
  private final List<Runnable> held = new ArrayList<>();

  private boolean holds;
  private final RecentMessages recent = new RecentMessages();

  /** Forwards messages to other nodes; null if forwarding is off. */
  private Relay relay;

  /** Forwards published messages to all nodes, as Redis Cluster clients expect. */
  @FunctionalInterface
  public interface Relay {
    /**
     * Prepares to forward a message published on this copy.
     *
     * @return the action that sends it
     * @throws io.vedette.store.command.CommandError if it cannot be forwarded
     */
    Runnable published(byte[] channel, byte[] payload);
  }

  PubSub(ServerContext server, MessageOutbox outbox) {
    this.server = server;
    this.outbox = outbox;
  }

  @Override
  public MessageOutbox outbox() {
    return outbox;
  }

  public SubscriberIndex<Session> index() {
    return index;
  }

  void subscribe(Session session, ChannelKind kind, ChannelName name) {
    if (session.subscriptions().add(kind, name)) {
      index.add(kind, name, session);
    }
    if (session.kind() == ClientKind.NORMAL) {
      session.kind(ClientKind.PUBSUB);
    }
  }

  void unsubscribe(Session session, ChannelKind kind, ChannelName name) {
    if (session.subscriptions().remove(kind, name)) {
      index.remove(kind, name, session);
    }
    if (session.kind() == ClientKind.PUBSUB && session.subscriptions().isEmpty()) {
      session.kind(ClientKind.NORMAL);
    }
  }

  /** Returns a channel's subscriber count, including each client behind a proxy. */
  int subscriberCount(ChannelKind kind, ChannelName name) {
    int[] sum = new int[1];
    index.forEach(kind, name, session -> sum[0] += subscriberCount(session, kind, name));
    return sum[0];
  }

  /** Sets the relay to other nodes; null for none. */
  public void relay(Relay to) {
    relay = to;
  }

  boolean isRelayed() {
    return relay != null;
  }

  /** Forwards a client's message to the other nodes. */
  void relay(byte[] channel, byte[] payload) {
    Runnable sending = relay.published(channel, payload);
    if (holds) {
      held.add(sending);
    } else {
      sending.run();
    }
  }

  /** Delivers a message from another node, except to proxies, which receive it from that node. */
  public void deliverRelayed(byte[] channel, byte[] payload) {
    ChannelName name = ChannelName.of(channel, 0, channel.length);
    publish(ChannelKind.CHANNEL, name, payload, 0, payload.length, to -> to.proxy() == null);
  }

  /** Unsubscribes clients other than proxies from the matching shard channels. */
  public void unsubscribeShardChannels(Predicate<byte[]> which) {
    ReplyBuffer push = new ReplyBuffer();
    for (ChannelName name : List.copyOf(index.allNames(ChannelKind.SHARD_CHANNEL))) {
      if (which.test(name.bytes())) {
        List<Session> subscriberCount = new ArrayList<>();
        index.forEach(ChannelKind.SHARD_CHANNEL, name, subscriberCount::add);
        subscriberCount.removeIf(session -> session.proxy() != null);
        for (Session session : subscriberCount) {
          unsubscribe(session, ChannelKind.SHARD_CHANNEL, name);
          push.clear();
          push.protocol(session.protocol());
          int reportedSubscriptions =
              session.subscriptions().reportedCount(ChannelKind.SHARD_CHANNEL);
          PubSubFrames.unsubscribed(push, ChannelKind.SHARD_CHANNEL, name, reportedSubscriptions);
          server.push(session, push.bytes(), 0, push.size());
        }
      }
    }
  }

  /** Removes all subscriptions of a client without notifying it. */
  public void unsubscribeAll(Session session) {
    Subscriptions own = session.subscriptions();
    if (!own.isEmpty()) {
      for (ChannelKind kind : ChannelKind.values()) {
        own.names(kind).forEach(name -> unsubscribe(session, kind, name));
      }
    }
  }

  /**
   * Hands a message to the subscribers of a channel.
   *
   * @return how many got it; a client counts once for each of its subscriptions
   */
  public int publish(
      ChannelKind kind, ChannelName channel, byte[] payload, int offset, int length) {
    if (holds) {
      byte[] kept = Arrays.copyOfRange(payload, offset, offset + length);
      held.add(() -> publish(kind, channel, kept, 0, length));
      return index.publish(
          kind,
          channel,
          (to, as, pattern) -> subscriberCount(to, as, pattern == null ? channel : pattern));
    }
    if (recent.isRecording()) {
      recent.add(kind, channel, payload, offset, length);
    }
    return publish(kind, channel, payload, offset, length, to -> true);
  }

  /**
   * Queues a PUBLISH for the shard of its channel. Returns the number of subscribers behind
   * proxies, which subscribe on every shard.
   */
  int forward(Execution x, ChannelName channel) {
    if (relay != null) {
      // Only the check of the size is needed here. The channel's shard sends the message to all
      // nodes.
      relay.published(x.copy(1), x.copy(2));
    }
    Session proxy = x.session().client();
    byte[] command = CommandText.of(x.batch(), x.commandIndex());
    if (holds) {
      held.add(() -> outbox.add(proxy, command));
    } else {
      outbox.add(proxy, command);
    }
    return index.publish(
        ChannelKind.CHANNEL,
        channel,
        (to, as, pattern) ->
            to.proxy() == null ? 0 : subscriberCount(to, as, pattern == null ? channel : pattern));
  }

  RecentMessages recent() {
    return recent;
  }

  /** Sends a proxy the messages since the promotion; returns false if they are no longer kept. */
  boolean replayTo(Session session) {
    Optional<List<RecentMessages.Item>> missed = recent.removeReader(session);
    for (RecentMessages.Item item : missed.orElse(List.of())) {
      switch (item) {
        case RecentMessages.Message(ChannelKind kind, ChannelName channel, byte[] payload) ->
            publish(kind, channel, payload, 0, payload.length, to -> to == session);
        case RecentMessages.Marker(byte[] marker) -> server.push(session, marker, 0, marker.length);
      }
    }
    return missed.isPresent();
  }

  private int publish(
      ChannelKind kind,
      ChannelName channel,
      byte[] payload,
      int offset,
      int length,
      Predicate<Session> sessionFilter) {
    int delivered =
        index.publish(
            kind,
            channel,
            new SubscriberIndex.Delivery<>() {
              private ChannelName encodedFor;
              private boolean encoded;

              @Override
              public int deliver(Session to, ChannelKind as, ChannelName pattern) {
                if (!sessionFilter.test(to)) {
                  return 0;
                }
                if (!encoded || encodedFor != pattern) {
                  encoded = true;
                  encodedFor = pattern;
                  frame.clear();
                  PubSubFrames.message(frame, as, pattern, channel, payload, offset, length);
                }
                // RESP2 and RESP3 differ only in the frame's type byte.
                frame.bytes()[0] = (byte) (to.protocol() == 3 ? '>' : '*');
                if (!recent.hasReader(to)) {
                  server.push(to, frame.bytes(), 0, frame.size());
                }
                return subscriberCount(to, as, pattern == null ? channel : pattern);
              }
            });
    if (frame.size() > KEPT_FRAME_BYTES) {
      frame.clear();
    }
    return delivered;
  }

  private static int subscriberCount(Session session, ChannelKind kind, ChannelName name) {
    return session.subscriptions().subscriberCount(kind, name);
  }

  @Override
  public void hold() {
    holds = true;
  }

  @Override
  public void release() {
    holds = false;
    if (!held.isEmpty()) {
      held.forEach(Runnable::run);
      held.clear();
    }
  }

  @Override
  public void drop() {
    holds = false;
    held.clear();
  }

  @Override
  public boolean hasListeners() {
    return !index.hasNoListeners() || recent.isRecording();
  }

  @Override
  public void publish(byte[] channel, byte[] payload) {
    ChannelName name = ChannelName.of(channel, 0, channel.length);
    publish(ChannelKind.CHANNEL, name, payload, 0, payload.length);
  }

  /** Reports the Pub/Sub fields of INFO stats. */
  public void reportStats(StatsSink out) {
    out.count("pubsub_channels", index.names(ChannelKind.CHANNEL))
        .count("pubsub_patterns", index.names(ChannelKind.PATTERN))
        .count("pubsubshard_channels", index.names(ChannelKind.SHARD_CHANNEL));
  }
}
