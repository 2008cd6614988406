package io.vedette.node.proxy.upstream.subscription;

import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.codec.ShardError;
import io.vedette.node.proxy.upstream.link.KnownMaster;
import io.vedette.node.proxy.upstream.link.ReconnectBackoff;
import io.vedette.node.proxy.upstream.link.ShardConnection;
import io.vedette.node.proxy.upstream.link.UpstreamSocket;
import io.vedette.node.proxy.upstream.link.UpstreamState;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.channel.ChannelKind;
import io.vedette.store.channel.ChannelName;
import io.vedette.store.channel.PubSubFrames;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The Pub/Sub connection from one event loop to one shard, shared by all clients of the loop. It
 * connects on the first subscription and follows the shard's master: after a failover, it
 * resubscribes to all names. A master that is reappointed in a new epoch keeps delivering messages,
 * but requires a new handshake before it accepts requests. Does no I/O itself; confined to its
 * event loop.
 *
 * <p>The connection uses RESP3, so that messages arrive as push frames and can be distinguished
 * from errors.
 */
public final class SubscriptionConnection
    extends ShardConnection<SubscriptionContext, KnownMaster> {
  /** A full shard refuses a subscription. It is retried, and the existing ones stay. */
  private static final byte[] OUT_OF_MEMORY = ReplyBytes.ascii("-OOM ");

  static final long REPEATED_HANDSHAKE_TIMEOUT_MS = 30_000;

  private record Key(ChannelKind kind, ChannelName name) {}

  /** The state of a name that is subscribed to or still has confirmations outstanding. */
  private static final class Subscription {
    boolean wanted;
    boolean confirmed;

    /** Whether any socket has confirmed it. From then on, the handover reports every gap. */
    boolean hasBeenConfirmed;

    int pendingConfirmations;

    /** The number of subscribed clients on this event loop. */
    int subscriberCount = 1;

    int reportedSubscriberCount = 1;
    final List<SubscriptionWaiter> waiting = new ArrayList<>(1);
  }

  private final Map<Key, Subscription> subscriptions = new LinkedHashMap<>();
  private final ReplyBuffer outgoing = new ReplyBuffer();

  /** The names whose subscriber count has changed since the last flush. */
  private final Set<Key> recounted = new LinkedHashSet<>();

  /** The names whose UNSUBSCRIBE has not been confirmed, oldest first. */
  private final ArrayDeque<Key> unsubscribing = new ArrayDeque<>();

  /** The number of outstanding replies to subscriber count updates. */
  private int pendingCountReplies;

  /** Whether the shard accepts subscriber counts. A plain Redis server does not. */
  private boolean supportsSubscriberCounts = true;

  private final SubscriptionAcks confirmations = new SubscriptionAcks();

  private final SubscriptionHandover handover;

  /** Whether the next reply that is not a push frame ends the replay. */
  private boolean awaitsReplay;

  /**
   * {@code unsent} counts the requests in {@link #outgoing} that expect a reply; {@code refused}
   * counts the refusals since the last handshake.
   */
  private int unsent;

  private int refused;

  private boolean isRemoved;
  private boolean isOverdue;

  public SubscriptionConnection(SubscriptionContext core, KnownMaster shard) {
    super(core, shard, new ReconnectBackoff());
    this.handover = new SubscriptionHandover(core, shard);
  }

  @Override
  public int protocol() {
    return 3;
  }

  @Override
  public String clientName(String proxyName) {
    return ProxyCommands.subscriptionClientName(proxyName);
  }

  @Override
  public int writeSetup(ReplyBuffer out) {
    handover.writeBegin(out);
    return 1;
  }

  /**
   * Subscribes to a name, unless already subscribed.
   *
   * @param who notified when the shard confirms; may be null
   */
  public void want(ChannelKind kind, ChannelName name, SubscriptionWaiter who) {
    Subscription subscription =
        subscriptions.computeIfAbsent(new Key(kind, name), key -> new Subscription());
    if (!subscription.wanted) {
      subscription.wanted = true;
      if (state().isEstablished()) {
        subscribe(kind, name, subscription);
      }
      core.flushSubscriptions();
    }
    if (who != null && !subscription.confirmed) {
      who.expectConfirmation();
      subscription.waiting.add(who);
    }
  }

  /**
   * Called for each topology while clients are subscribed. A shard without their subscriptions is
   * new, and may have published messages before this proxy learned of it.
   */
  public void requestReplayIfNew() {
    if (state() == UpstreamState.DISCONNECTED && subscriptions.isEmpty()) {
      handover.requestReplay();
    }
  }

  /** Whether a subscription to the name has been requested. */
  public boolean wants(ChannelKind kind, ChannelName name) {
    Subscription subscription = subscriptions.get(new Key(kind, name));
    return subscription != null && subscription.wanted;
  }

  /** Whether a subscriber has stopped waiting for this shard, which never had the subscription. */
  public boolean hasSkipped(ChannelKind kind, ChannelName name) {
    return isOverdue
        && subscriptions.get(new Key(kind, name)) instanceof Subscription subscription
        && !subscription.hasBeenConfirmed;
  }

  /** Removes a waiter that no longer needs the confirmation. */
  public void forget(ChannelKind kind, ChannelName name, SubscriptionWaiter who) {
    Subscription subscription = subscriptions.get(new Key(kind, name));
    if (subscription != null) {
      subscription.waiting.remove(who);
    }
  }

  /** Removes a waiter that has waited too long, unless it has its confirmation. */
  public void timeOut(ChannelKind kind, ChannelName name, SubscriptionWaiter who) {
    Subscription subscription = subscriptions.get(new Key(kind, name));
    isOverdue |= subscription != null && subscription.waiting.remove(who);
  }

  /** Whether the shard has confirmed nothing since a waiter timed out. */
  public boolean isOverdue() {
    return isOverdue;
  }

  /** Unsubscribes from a name that no client needs any more. */
  public void drop(ChannelKind kind, ChannelName name) {
    Key key = new Key(kind, name);
    Subscription subscription = subscriptions.get(key);
    if (subscription == null || !subscription.wanted) {
      return;
    }
    subscription.wanted = false;
    subscription.confirmed = false;
    subscription.hasBeenConfirmed = false;
    subscription.subscriberCount = 1;
    if (state().isEstablished()) {
      unsubscribe(key);
    }
    if (subscription.pendingConfirmations == 0) {
      subscriptions.remove(key);
    }
    core.flushSubscriptions();
  }

  /** Whether the shard has confirmed all subscriptions or is unreachable. */
  public boolean isSettled() {
    return state().isEstablished()
        ? confirmations.isComplete()
        : subscriptions.isEmpty()
            || handover.isDrainSlow()
            || state() == UpstreamState.DISCONNECTED && !backoff.isDue(core.nowMs());
  }

  /** Runs a task once the current subscriptions are confirmed or the shard is unreachable. */
  public void onceSettled(Runnable task) {
    if (isSettled()) {
      task.run();
    } else if (state().isEstablished()) {
      confirmations.afterAll(task);
    } else {
      confirmations.afterNext(task);
    }
  }

  /** Sets the number of clients that are subscribed to a name. */
  public void subscriberCount(ChannelKind kind, ChannelName name, int count) {
    Key key = new Key(kind, name);
    Subscription subscription = subscriptions.get(key);
    if (subscription != null && subscription.wanted) {
      subscription.subscriberCount = count;
      recounted.add(key);
      core.flushSubscriptions();
    }
  }

  private void sendSubscriberCounts() {
    for (Key key : recounted) {
      Subscription subscription = subscriptions.get(key);
      if (supportsSubscriberCounts
          && subscription != null
          && subscription.wanted
          && subscription.reportedSubscriberCount != subscription.subscriberCount) {
        subscription.reportedSubscriberCount = subscription.subscriberCount;
        pendingCountReplies++;
        PubSubFrames.subscriberCount(outgoing, key.kind, key.name, subscription.subscriberCount);
      }
    }
    recounted.clear();
  }

  private void subscribe(ChannelKind kind, ChannelName name, Subscription subscription) {
    subscription.reportedSubscriberCount = 1;
    if (subscription.subscriberCount != 1) {
      recounted.add(new Key(kind, name));
    }
    subscription.pendingConfirmations++;
    unsent++;
    confirmations.ask();
    PubSubFrames.subscribe(outgoing, kind, name);
  }

  private void unsubscribe(Key key) {
    unsubscribing.add(key);
    unsent++;
    PubSubFrames.unsubscribe(outgoing, key.kind, key.name);
  }

  /** Connects if necessary and sends the queued requests, at the end of a loop iteration. */
  public void flush() {
    if (state() == UpstreamState.DISCONNECTED && subscriptions.isEmpty()) {
      handover.reset();
      confirmations.end();
    } else if (state().needsHandshake()) {
      if (!handover.isDraining() && !awaitsReplies()) {
        handshakeIfDue();
      }
      core.scheduleTick();
    } else if (state() == UpstreamState.READY) {
      sendSubscriberCounts();
      if (!outgoing.isEmpty()) {
        socket().write(outgoing.bytes(), 0, outgoing.size());
        flushSocket();
        outgoing.clear();
        unsent = 0;
      }
    }
  }

  /** Whether a reply is outstanding that could be mistaken for that of a handshake. */
  private boolean awaitsReplies() {
    return state().isEstablished()
        && pendingCountReplies + confirmations.missing() + unsubscribing.size() > refused + unsent;
  }

  /**
   * An established socket keeps delivering messages during a repeated handshake, whose replies wait
   * behind unconfirmed messages. Closing the socket would discard those messages.
   */
  @Override
  protected long handshakeTimeoutMs() {
    return state().isEstablished() ? REPEATED_HANDSHAKE_TIMEOUT_MS : CONNECT_TIMEOUT_MS;
  }

  /** Does periodic work; returns whether it needs another tick. */
  public boolean tick() {
    boolean isWaiting = handover.tick();
    if (handover.isDrainSlow()) {
      confirmations.end();
    }
    if (isRemoved) {
      return isWaiting;
    }
    checkHandshakeTimeout();
    flush();
    return isWaiting
        || state() != UpstreamState.READY && !(subscriptions.isEmpty() && unsubscribing.isEmpty());
  }

  /** Called when the same master is reappointed in a new epoch. */
  public void onNewEpoch() {
    if (state() == UpstreamState.READY) {
      transitionTo(UpstreamState.REFUSED);
    } else if (!state().isEstablished()) {
      closeSocket();
    }
    retryAtOnce();
  }

  /** Handles the appointment of another master. */
  public void onMasterChanged(boolean isPlanned) {
    handover.onMasterKnown();
    if (state().isEstablished() && !subscriptions.isEmpty()) {
      handover.drain(detach(), isPlanned);
    }
    closeSocket();
    retryAtOnce();
  }

  /** Closes the connection to a removed shard and releases the waiters. */
  public void close() {
    List<SubscriptionWaiter> waiting = new ArrayList<>();
    subscriptions.values().forEach(subscription -> waiting.addAll(subscription.waiting));
    subscriptions.clear();
    isRemoved = true;
    handover.onShardRemoved(state().isEstablished() ? detach() : null);
    closeSocket();
    core.scheduleTick();
    waiting.forEach(SubscriptionWaiter::onConfirmed);
  }

  @Override
  protected void onDisconnected(Disconnect cause) {
    outgoing.clear();
    recounted.clear();
    unsubscribing.clear();
    pendingCountReplies = 0;
    supportsSubscriberCounts = true;
    awaitsReplay = false;

    unsent = 0;
    refused = 0;
    confirmations.end();
    subscriptions.values().removeIf(subscription -> !subscription.wanted);
    for (Subscription subscription : subscriptions.values()) {
      subscription.confirmed = false;
      subscription.pendingConfirmations = 0;
    }
    if (cause == Disconnect.LOST && !subscriptions.isEmpty()) {
      handover.onSocketEnded();
    }
  }

  @Override
  protected void requestFlush() {
    core.flushSubscriptions();
  }

  /**
   * Does not reset the backoff. Only the first confirmation does, because a shard may reject every
   * SUBSCRIBE.
   */
  @Override
  protected void onConnected(boolean isNewSocket) {
    if (isNewSocket) {
      subscriptions.forEach((key, subscription) -> subscribe(key.kind, key.name, subscription));
      requestReplay();
    } else {
      backoff.succeeded();
      if (refused > 0) {
        requestAgain();
      }
    }
    handover.onHandshakeAccepted();
    confirmations.onResubscribed();
  }

  /** Repeats all requests, because a refusal does not say which one it refers to. */
  private void requestAgain() {
    refused = 0;
    pendingCountReplies = 0;
    unsent = 0;
    outgoing.clear();
    confirmations.restart();
    List<Key> dropped = List.copyOf(unsubscribing);
    unsubscribing.clear();
    dropped.stream().filter(key -> !wants(key.kind, key.name)).forEach(this::unsubscribe);
    subscriptions.values().removeIf(subscription -> !subscription.wanted);
    subscriptions.forEach((key, subscription) -> {
      subscription.pendingConfirmations = 0;
      subscribe(key.kind, key.name, subscription);
    });
    requestReplay();
  }

  private void requestReplay() {
    awaitsReplay = handover.needsReplay();
    if (awaitsReplay) {
      handover.writeEnd(outgoing);
      pendingCountReplies++;
      unsent++;
    }
  }

  @Override
  protected boolean isDraining(UpstreamSocket which) {
    return handover.isDraining(which);
  }

  @Override
  public void onSocketLost(UpstreamSocket which) {
    if (handover.isDraining(which)) {
      handover.endDrain();
    } else {
      super.onSocketLost(which);
    }
  }

  @Override
  public void onProgress() {
    handover.onProgress();
  }

  @Override
  public boolean onReply(byte[] bytes, int from, int to) {
    if (EpochMarker.parse(bytes, from, to) instanceof EpochMarker marker) {
      // Without subscriptions, ignore migration markers: this event loop may not be connected to
      // the source shard.
      if (!marker.isMove() || !subscriptions.isEmpty() || isRemoved) {
        handover.onMarker(marker);
      }
      return true;
    }
    if (handover.isDraining()) {
      // The socket reports no progress while it awaits the replies to a handshake.
      handover.onProgress();
      PushFrame late = PushFrame.parse(bytes, from, to);
      if (late != null && late.event() == PushFrame.Event.MESSAGE) {
        handover.onMessage(late, bytes, from, to);
      } else if (bytes[from] == ':') {
        handover.onReplayed(bytes[from + 1] == '1');
      }
      return true;
    }
    if (ShardError.of(bytes, from, to) == ShardError.REFUSED
        || ReplyBytes.startsWith(OUT_OF_MEMORY, bytes, from, to)) {
      refused++;
      if (ReplyBytes.startsWith(OUT_OF_MEMORY, bytes, from, to)) {
        // This can last, and publishers must not wait for it.
        confirmations.releaseFollowers();
      }
      if (state() == UpstreamState.READY) {
        transitionTo(UpstreamState.REFUSED);
      }
      core.scheduleTick();
      return true;
    }
    if (pendingCountReplies > 0 && bytes[from] != '>') {
      pendingCountReplies--;
      if (awaitsReplay) {
        awaitsReplay = false;
        handover.onReplayed(bytes[from] == ':' && bytes[from + 1] == '1');
      } else {
        supportsSubscriberCounts &= bytes[from] == '+';
      }
      return true;
    }
    PushFrame frame = PushFrame.parse(bytes, from, to);
    if (frame == null) {
      return false;
    }
    switch (frame.event()) {
      case MESSAGE -> handover.onMessage(frame, bytes, from, to);
      case SUBSCRIBED -> {
        onConfirmed(new Key(frame.kind(), frame.name()));
        confirmations.onConfirmed();
      }
      case UNSUBSCRIBED -> unsubscribing.remove(new Key(frame.kind(), frame.name()));
    }
    return true;
  }

  private void onConfirmed(Key key) {
    isOverdue = false;
    Subscription subscription = subscriptions.get(key);
    if (subscription == null || --subscription.pendingConfirmations > 0) {
      return;
    }
    if (!subscription.wanted) {
      subscriptions.remove(key);
      return;
    }
    backoff.succeeded();
    subscription.confirmed = true;
    subscription.hasBeenConfirmed = true;
    List<SubscriptionWaiter> waiting = List.copyOf(subscription.waiting);
    subscription.waiting.clear();
    waiting.forEach(SubscriptionWaiter::onConfirmed);
  }
}
