package io.vedette.node.proxy.client;

import io.vedette.auth.acl.User;
import io.vedette.auth.login.ClientState;
import io.vedette.auth.login.ClientStats;
import io.vedette.protocol.reads.ReadFrom;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.store.channel.ChannelKind;
import io.vedette.store.channel.Subscriptions;
import io.vedette.store.client.TrackingReplies;
import java.util.concurrent.Executor;

/**
 * The client state that CLIENT LIST shows. The client's event loop writes it; other loops may read
 * slightly stale values.
 */
public final class ProxyClientInfo extends ClientState {
  private static final byte[] NO_TOUCH_PREFACE =
      ClientTracking.preface(0, false, ProxyCommands.AS_NO_TOUCH | ProxyCommands.AS_UNTRACKED);

  /** Closes the connection. Thread-safe. */
  final Runnable kill;

  final ClientWait wait;

  final Executor loop;

  volatile boolean gone;

  /** The client's session, which only the client's event loop may access. */
  ProxySession session;

  /** The CLIENT TRACKING settings; null while tracking is off. */
  ClientTracking tracking;

  /** The mode set with CLIENT READ-FROM; null for that of the user or the database. */
  ReadFrom readFrom;

  /** Whether the client has sent CLIENT CAPA UNORDERED. */
  boolean isUnordered;

  /** False after CLIENT NO-TOUCH ON. */
  boolean touchesKeys = true;

  private boolean isReadOnly;

  String lastCommand = "NULL";
  int db;
  int queuedCommands = -1;

  /** The database of the last SELECT that MULTI has queued; negative for none. */
  int queuedDatabase = -1;

  int watchedKeys;
  int channels;
  int patterns;
  int shardChannels;

  /** Null unless the client is in MONITOR mode. */
  volatile ScriptMonitor monitor;

  /**
   * @param connectedAtMs monotonic milliseconds
   * @param loop its event loop
   */
  public ProxyClientInfo(
      long id,
      String remoteAddress,
      String localAddress,
      long connectedAtMs,
      Runnable kill,
      Executor loop) {
    super(id, remoteAddress, localAddress, connectedAtMs);
    this.kill = kill;
    this.loop = loop;
    this.wait = new ClientWait(loop);
  }

  /** Whether the client has connected to the replica port. */
  public boolean isReadOnly() {
    return isReadOnly;
  }

  public void setReadOnly(boolean readOnly) {
    isReadOnly = readOnly;
  }

  public void setLastCommand(String name) {
    lastCommand = name;
  }

  /** Undoes CLIENT READ-FROM, CLIENT NO-TOUCH and CLIENT CAPA UNORDERED. */
  public void resetRoutingOptions() {
    isUnordered = false;
    readFrom = null;
    touchesKeys = true;
  }

  /** Whether the client's connection is closed. */
  public boolean isGone() {
    return gone;
  }

  void setSubscriptionCounts(Subscriptions to) {
    channels = to.count(ChannelKind.CHANNEL);
    patterns = to.count(ChannelKind.PATTERN);
    shardChannels = to.count(ChannelKind.SHARD_CHANNEL);
  }

  /** Returns the request to send directly before the client's next command; null for none. */
  byte[] preface() {
    byte[] tracked = tracking == null ? null : tracking.preface(touchesKeys);
    return tracked != null || touchesKeys ? tracked : NO_TOUCH_PREFACE;
  }

  public boolean isTracking() {
    return tracking != null;
  }

  public boolean isMonitor() {
    return monitor != null;
  }

  /** Whether the client is blocked on keys, on any number of shards. */
  public boolean isWaitingForKeys() {
    return wait.isWaiting();
  }

  /** Whether the client is blocked on keys, or in WAIT or WAITAOF. */
  public boolean isBlocked() {
    return session.blockedCommands > 0;
  }

  public boolean isWatching() {
    return watchedKeys > 0;
  }

  public boolean isSubscriber() {
    return channels + patterns + shardChannels > 0;
  }

  @Override
  public void protocol(int version) {
    if (version != protocol()) {
      session.transaction.breakWatch();
      super.protocol(version);
    }
  }

  @Override
  public String type() {
    return isSubscriber() ? PUBSUB : NORMAL;
  }

  @Override
  protected int nextDatabase() {
    return queuedDatabase < 0 ? db : queuedDatabase;
  }

  @Override
  protected boolean isInTransaction() {
    return queuedCommands >= 0;
  }

  @Override
  protected boolean hasForbiddenSubscription(User user) {
    return session.subscriptions.hasForbiddenChannel(user);
  }

  @Override
  protected ClientStats stats() {
    return new ClientStats(
        -1,
        db,
        channels,
        patterns,
        shardChannels,
        queuedCommands,
        0,
        0,
        0,
        0,
        0,
        lastCommand,
        TrackingReplies.redirect(tracking));
  }

  @Override
  protected String flags() {
    ClientTracking choice = tracking;
    return (isSubscriber() ? "P" : "")
        + (isMonitor() ? "O" : "")
        + (isInTransaction() ? "x" : "")
        + (isBlocked() ? "b" : "")
        + (choice == null ? "" : choice.letters())
        + (isEvictable() ? "" : "e")
        + (touchesKeys ? "" : "T");
  }
}
