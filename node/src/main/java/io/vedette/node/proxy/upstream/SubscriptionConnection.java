package io.vedette.node.proxy.upstream;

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
public final class SubscriptionConnection implements SocketOwner {
  private enum State {
    DOWN,
    CONNECTING,
    READY
  }

  private record Key(ChannelKind kind, ChannelName name) {}

  /** What is known of a name: it is wanted, or its last confirmations are still to come. */
  private static final class Wish {
    boolean wanted;
    boolean confirmed;
    int confirmationsToCome;

    /** Clients of this event loop that it is for, and how many of them the shard counts. */
    int hearers = 1;

    int told = 1;
    final List<SubscriptionWaiter> waiting = new ArrayList<>(1);
  }

  private final UpstreamContext core;
  private final ShardState shard;
  private final Map<Key, Wish> wishes = new LinkedHashMap<>();
  private final ReplyBuffer outgoing = new ReplyBuffer();

  /** Names whose hearers have changed since the last flush. */
  private final Set<Key> recounted = new LinkedHashSet<>();

  /** The names whose UNSUBSCRIBE has not been confirmed, oldest first. */
  private final ArrayDeque<Key> unsubscribing = new ArrayDeque<>();

  /** Answers that these counts will get; push frames come between them. */
  private int countsToCome;

  /** Whether the shard accepts subscriber counts. A plain Redis server does not. */
  private boolean supportsSubscriberCounts = true;

  private final SubscriptionAcks confirmations = new SubscriptionAcks();
  private final ReconnectBackoff retry = new ReconnectBackoff();
  private final SubscriptionHandover handover;

  /** Whether the next reply that is not a push frame ends the replay. */
  private boolean awaitsReplay;

  private State state = State.DOWN;
  private UpstreamSocket socket;
  private long connectingSinceMs;

  /**
   * Whether the master has accepted this connection before, and whether the handshake must be
   * repeated.
   */
  private boolean isKnown;

  private boolean mustGreet;

  /** Requests in {@link #outgoing} that will be answered, and refusals since the last greeting. */
  private int unsent;

  private int refused;

  SubscriptionConnection(UpstreamContext core, ShardState shard) {
    this.core = core;
    this.shard = shard;
    this.handover = new SubscriptionHandover(core);
  }

  @Override
  public ShardState shard() {
    return shard;
  }

  @Override
  public int protocol() {
    return 3;
  }

  @Override
  public int writeSetup(ReplyBuffer out) {
    return handover.writeSetup(out);
  }

  @Override
  public boolean onSetupReply(byte[] bytes, int from, int to) {
    handover.onSetupReply(bytes[from] != '-');
    return true;
  }

  /**
   * Subscribes to a name, unless that is done.
   *
   * @param who is to be told when the shard has confirmed it; null for nobody
   */
  public void want(ChannelKind kind, ChannelName name, SubscriptionWaiter who) {
    Wish wish = wishes.computeIfAbsent(new Key(kind, name), key -> new Wish());
    if (!wish.wanted) {
      wish.wanted = true;
      if (isKnown) {
        subscribe(kind, name, wish);
      }
      core.flushSubscriptions();
    }
    if (who != null && !wish.confirmed) {
      who.expectConfirmation();
      wish.waiting.add(who);
    }
  }

  /** Whether a name has been asked for. */
  public boolean wants(ChannelKind kind, ChannelName name) {
    Wish wish = wishes.get(new Key(kind, name));
    return wish != null && wish.wanted;
  }

  /** A client does not wait for the confirmation any more; answers whether it did. */
  public boolean forget(ChannelKind kind, ChannelName name, SubscriptionWaiter who) {
    Wish wish = wishes.get(new Key(kind, name));
    return wish != null && wish.waiting.remove(who);
  }

  /** Ends the subscription to a name: no client has it any more, or waits for it. */
  public void drop(ChannelKind kind, ChannelName name) {
    Key key = new Key(kind, name);
    Wish wish = wishes.get(key);
    if (wish == null || !wish.wanted) {
      return;
    }
    wish.wanted = false;
    wish.confirmed = false;
    wish.hearers = 1;
    if (isKnown) {
      unsubscribe(key);
    }
    if (wish.confirmationsToCome == 0) {
      wishes.remove(key);
    }
    core.flushSubscriptions();
  }

  /** Whether the shard knows all that is wanted, or cannot be told soon. */
  public boolean isSettled() {
    return state == State.READY
        ? confirmations.isComplete()
        : wishes.isEmpty() || state == State.DOWN && !retry.isDue(core.nowMs());
  }

  /** Does something as soon as that is so of all that is wanted by now. */
  public void onceSettled(Runnable task) {
    if (isSettled()) {
      task.run();
    } else if (state == State.READY) {
      confirmations.afterAll(task);
    } else {
      confirmations.afterNext(task);
    }
  }

  /** So many clients hear a name that is wanted. */
  public void hearers(ChannelKind kind, ChannelName name, int count) {
    Key key = new Key(kind, name);
    Wish wish = wishes.get(key);
    if (wish != null && wish.wanted) {
      wish.hearers = count;
      recounted.add(key);
      core.flushSubscriptions();
    }
  }

  private void sendSubscriberCounts() {
    for (Key key : recounted) {
      Wish wish = wishes.get(key);
      if (supportsSubscriberCounts && wish != null && wish.wanted && wish.told != wish.hearers) {
        wish.told = wish.hearers;
        countsToCome++;
        PubSubFrames.hearers(outgoing, key.kind, key.name, wish.hearers);
      }
    }
    recounted.clear();
  }

  private void subscribe(ChannelKind kind, ChannelName name, Wish wish) {
    wish.told = 1;
    if (wish.hearers != 1) {
      recounted.add(new Key(kind, name));
    }
    wish.confirmationsToCome++;
    unsent++;
    confirmations.ask();
    PubSubFrames.subscribe(outgoing, kind, name);
  }

  private void unsubscribe(Key key) {
    unsubscribing.add(key);
    unsent++;
    PubSubFrames.unsubscribe(outgoing, key.kind, key.name);
  }

  /** Ends a loop iteration: connects if there is a reason to, and sends what has gathered. */
  public void flush() {
    if (state == State.DOWN && wishes.isEmpty()) {
      handover.reset();
      confirmations.end();
    } else if (state == State.DOWN) {
      connectIfDue();
      core.scheduleTick();
    } else if (state == State.READY && mustGreet) {
      greet();
    } else if (state == State.READY) {
      sendSubscriberCounts();
      if (!outgoing.isEmpty()) {
        socket.write(outgoing.bytes(), 0, outgoing.size());
        socket.flush();
        outgoing.clear();
        unsent = 0;
      }
    }
  }

  /** Repeats the handshake, but not while an earlier reply could be mistaken for its reply. */
  private void greet() {
    long unconfirmed = countsToCome + confirmations.missing() + unsubscribing.size();
    if (unconfirmed <= refused + unsent && retry.isDue(core.nowMs())) {
      mustGreet = false;
      state = State.CONNECTING;
      connectingSinceMs = core.nowMs();
      socket.repeatHandshake();
    }
    core.scheduleTick();
  }

  private void connectIfDue() {
    if (shard.target() != null && !handover.isDraining() && retry.isDue(core.nowMs())) {
      state = State.CONNECTING;
      connectingSinceMs = core.nowMs();
      socket = core.connect(this);
    }
  }

  /** Time passed; answers whether it wants to be told again. */
  boolean tick() {
    handover.tick();
    if (state == State.CONNECTING
        && core.nowMs() - connectingSinceMs > UpstreamConnection.CONNECT_TIMEOUT_MS) {
      UpstreamSocket old = socket;
      onConnectFailed(old);
      old.close();
    }
    flush();
    return (state != State.READY || mustGreet) && !(wishes.isEmpty() && unsubscribing.isEmpty());
  }

  /** Called when the same master is reappointed in a new epoch. */
  void onNewEpoch() {
    if (!handover.isDraining()) {
      handover.onReappointed(isKnown);
    }
    if (isKnown) {
      mustGreet = true;
      retry.succeeded();
      retry.atOnce();
      core.flushSubscriptions();
    } else {
      reconnect();
    }
  }

  /** Handles the appointment of another master. */
  void onMasterChanged() {
    UpstreamSocket old = isKnown ? socket : null;
    if (old != null) {
      socket = null;
    }
    reconnect();
    if (!wishes.isEmpty()) {
      handover.onMasterChanged(old);
      core.scheduleTick();
    } else if (old != null) {
      old.close();
    }
  }

  private void reconnect() {
    UpstreamSocket old = socket;
    lose();
    if (old != null) {
      old.close();
    }
    retry.succeeded();
    retry.atOnce();
    core.flushSubscriptions();
  }

  /** The shard is not in the topology any more: there is nothing to confirm. */
  void close() {
    List<SubscriptionWaiter> waiting = new ArrayList<>();
    wishes.values().forEach(wish -> waiting.addAll(wish.waiting));
    wishes.clear();
    handover.reset();
    reconnect();
    waiting.forEach(SubscriptionWaiter::onConfirmed);
  }

  private void lose() {
    state = State.DOWN;
    socket = null;
    outgoing.clear();
    recounted.clear();
    unsubscribing.clear();
    countsToCome = 0;
    supportsSubscriberCounts = true;
    awaitsReplay = false;
    isKnown = false;
    mustGreet = false;
    unsent = 0;
    refused = 0;
    confirmations.end();
    wishes.values().removeIf(wish -> !wish.wanted);
    for (Wish wish : wishes.values()) {
      wish.confirmed = false;
      wish.confirmationsToCome = 0;
    }
  }

  @Override
  public void onReady(UpstreamSocket which) {
    if (which != socket || state != State.CONNECTING) {
      which.close();
      return;
    }
    state = State.READY;
    if (!isKnown) {
      isKnown = true;
      wishes.forEach((key, wish) -> subscribe(key.kind, key.name, wish));
      requestReplay();
    } else {
      retry.succeeded();
      if (refused > 0) {
        requestAgain();
      }
    }
    confirmations.onResubscribed();
    core.flushSubscriptions();
  }

  /** Repeats all requests, because a refusal does not say which one it refers to. */
  private void requestAgain() {
    refused = 0;
    countsToCome = 0;
    unsent = 0;
    outgoing.clear();
    confirmations.restart();
    List<Key> dropped = List.copyOf(unsubscribing);
    unsubscribing.clear();
    dropped.stream().filter(key -> !wants(key.kind, key.name)).forEach(this::unsubscribe);
    wishes.values().removeIf(wish -> !wish.wanted);
    wishes.forEach(
        (key, wish) -> {
          wish.confirmationsToCome = 0;
          subscribe(key.kind, key.name, wish);
        });
    requestReplay();
  }

  private void requestReplay() {
    awaitsReplay = handover.needsReplay();
    if (awaitsReplay) {
      outgoing.raw(SubscriptionHandover.END);
      countsToCome++;
      unsent++;
    }
  }

  @Override
  public void onStillRefused(UpstreamSocket which) {
    if (which != socket || state != State.CONNECTING) {
      return;
    }
    state = State.READY;
    mustGreet = true;
    if (!retry.stillRefused(core.nowMs())) {
      onSocketLost(which);
      which.close();
    }
    core.scheduleTick();
  }

  @Override
  public void onConnectFailed(UpstreamSocket which) {
    if (which == socket && state == State.CONNECTING) {
      onSocketLost(which);
    }
  }

  @Override
  public void onSocketLost(UpstreamSocket which) {
    if (handover.isDraining(which)) {
      handover.endDrain();
    } else if (which == socket && socket != null) {
      boolean wasKnown = isKnown;
      lose();
      if (wasKnown && !wishes.isEmpty()) {
        handover.onSocketLost();
      }
      // A shard that refuses to talk to us would be asked for ever without a pause.
      retry.failed(core.nowMs());
      core.scheduleTick();
    }
  }

  @Override
  public void onProgress() {
    handover.onProgress();
  }

  @Override
  public boolean onReply(byte[] bytes, int from, int to) {
    if (HandoverCheck.Report.parse(bytes, from, to) instanceof HandoverCheck.Report report) {
      if (handover.isDraining() || report.epoch() == shard.target().epoch()) {
        handover.onReport();
      }
      return true;
    }
    if (handover.isDraining()) {
      PushFrame late = PushFrame.parse(bytes, from, to);
      if (late != null && late.event() == PushFrame.Event.MESSAGE) {
        core.deliver(late.kind(), late.name(), bytes, from, to);
      }
      return true;
    }
    if (bytes[from] == '-' && UpstreamErrors.isRefusal(bytes, from, to)) {
      refused++;
      mustGreet = true;
      core.scheduleTick();
      return true;
    }
    if (countsToCome > 0 && bytes[from] != '>') {
      countsToCome--;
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
      case MESSAGE -> core.deliver(frame.kind(), frame.name(), bytes, from, to);
      case SUBSCRIBED -> {
        onConfirmed(new Key(frame.kind(), frame.name()));
        confirmations.onConfirmed();
      }
      case UNSUBSCRIBED -> unsubscribing.remove(new Key(frame.kind(), frame.name()));
    }
    return true;
  }

  private void onConfirmed(Key key) {
    Wish wish = wishes.get(key);
    if (wish == null || --wish.confirmationsToCome > 0) {
      return;
    }
    if (!wish.wanted) {
      wishes.remove(key);
      return;
    }
    retry.succeeded();
    wish.confirmed = true;
    List<SubscriptionWaiter> waiting = List.copyOf(wish.waiting);
    wish.waiting.clear();
    waiting.forEach(SubscriptionWaiter::onConfirmed);
  }
}
