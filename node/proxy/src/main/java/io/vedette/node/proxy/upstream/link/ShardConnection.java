package io.vedette.node.proxy.upstream.link;

/**
 * The lifecycle of every lasting connection from a proxy event loop to a shard copy: connecting,
 * repeating the handshake, timeouts and backoff, as {@link UpstreamState} describes them. A
 * subclass decides when a connection is needed and what is sent on it. Confined to its event loop.
 */
public abstract class ShardConnection<C extends LinkContext, S extends KnownMaster>
    implements SocketOwner {
  /** The timeout for connecting, and at first also for completing the handshake. */
  public static final long CONNECT_TIMEOUT_MS = 1000;

  /** How long the old master has to answer the commands in flight after a failover. */
  public static final long DRAIN_TIMEOUT_MS = 200;

  private static final long KEEPALIVE_MS = 1000;
  private static final byte[] EMPTY_LINE = {'\n'};

  /** Why a socket is no longer used. */
  protected enum Disconnect {
    /** No handshake had been accepted on it. */
    UNUSED,
    /** The proxy stopped using the socket. */
    ABANDONED,
    /** The socket failed, or the shard copy closed it. */
    LOST
  }

  protected final C core;
  protected final S shard;
  protected final ReconnectBackoff backoff;

  private UpstreamState state = UpstreamState.DISCONNECTED;
  private long stateSinceMs;
  private long lastSentMs;

  /** The socket, which is null exactly when the state is {@link UpstreamState#DISCONNECTED}. */
  private UpstreamSocket socket;

  /** The copy and epoch of the last handshake, or null before the first one. */
  private ShardTarget handshakeTarget;

  protected ShardConnection(C core, S shard, ReconnectBackoff backoff) {
    this.core = core;
    this.shard = shard;
    this.backoff = backoff;
  }

  /** Called after the state has become READY by a handshake. */
  protected abstract void onConnected(boolean isNewSocket);

  /** Called after the state has become DISCONNECTED. */
  protected abstract void onDisconnected(Disconnect cause);

  /** Schedules the work that a change of state has made possible. */
  protected abstract void requestFlush();

  @Override
  public final S shard() {
    return shard;
  }

  protected final UpstreamState state() {
    return state;
  }

  protected final long msInState() {
    return core.nowMs() - stateSinceMs;
  }

  public final UpstreamSocket socket() {
    return socket;
  }

  /** Whether the master or its epoch has changed since the last handshake began. */
  protected final boolean isHandshakeOutdated() {
    return !target().equals(handshakeTarget);
  }

  /**
   * Changes the state. It runs no callbacks.
   *
   * @throws IllegalStateException if {@link UpstreamState} does not allow the transition
   */
  protected final void transitionTo(UpstreamState next) {
    state = state.transitionTo(next);
    stateSinceMs = core.nowMs();
  }

  /** Connects, or repeats the handshake on the open socket, unless the backoff forbids it. */
  protected final void handshakeIfDue() {
    if (target() != null && backoff.isDue(core.nowMs())) {
      handshakeTarget = target();
      lastSentMs = core.nowMs();
      if (state == UpstreamState.DISCONNECTED) {
        socket = core.connect(this);
      } else {
        socket.repeatHandshake();
      }
      transitionTo(state.isEstablished() ? UpstreamState.REHANDSHAKING : UpstreamState.CONNECTING);
    }
  }

  /** Returns how long a handshake may remain unanswered or refused before the socket is closed. */
  protected long handshakeTimeoutMs() {
    return CONNECT_TIMEOUT_MS;
  }

  /** Whether the socket stays open however long the master refuses its handshake. */
  protected boolean keepsRefusedSocket() {
    return false;
  }

  /** Sends the bytes that were written to the socket, which postpones the next keepalive. */
  public final void flushSocket() {
    lastSentMs = core.nowMs();
    socket.flush();
  }

  /**
   * Shows the master that this event loop runs. An empty line has no reply, so it can be sent while
   * commands are refused or unanswered.
   */
  public final void sendKeepaliveIfDue() {
    if (state.isEstablished() && core.nowMs() - lastSentMs >= KEEPALIVE_MS) {
      socket.write(EMPTY_LINE, 0, EMPTY_LINE.length);
      flushSocket();
    }
  }

  /** Closes a socket whose handshake is overdue. */
  protected final void checkHandshakeTimeout() {
    if (state.isHandshaking()
        && msInState() > Math.max(handshakeTimeoutMs(), backoff.minTimeoutMs())) {
      backoff.timedOut();
      failHandshake();
    }
  }

  private void failHandshake() {
    UpstreamSocket old = socket;
    onConnectFailed(old);
    old.close();
  }

  /** Stops using the socket and returns it, still open; null if there is none. */
  protected final UpstreamSocket detach() {
    return disconnect(Disconnect.ABANDONED);
  }

  protected final void closeSocket() {
    UpstreamSocket old = detach();
    if (old != null) {
      old.close();
    }
  }

  private UpstreamSocket disconnect(Disconnect ifEstablished) {
    UpstreamSocket old = socket;
    Disconnect cause = state.isEstablished() ? ifEstablished : Disconnect.UNUSED;
    socket = null;
    transitionTo(UpstreamState.DISCONNECTED);
    onDisconnected(cause);
    return old;
  }

  /** Allows the next handshake without delay, and restarts the backoff. */
  protected final void retryAtOnce() {
    backoff.succeeded();
    backoff.atOnce();
    requestFlush();
  }

  /** Whether the socket is only being read to its end, so that its handshake no longer matters. */
  protected boolean isDraining(UpstreamSocket which) {
    return which == socket && state == UpstreamState.DRAINING;
  }

  @Override
  public final void onReady(UpstreamSocket which) {
    if (isDraining(which)) {
      return;
    }
    if (which != socket || !state.isHandshaking()) {
      which.close();
    } else if (isHandshakeOutdated()) {
      requireNewHandshake();
    } else {
      boolean isNewSocket = !state.isEstablished();
      transitionTo(UpstreamState.READY);
      onConnected(isNewSocket);
      requestFlush();
    }
  }

  @Override
  public final void onStillRefused(UpstreamSocket which) {
    if (which != socket || !state.isHandshaking()) {
      return;
    }
    if (backoff.stillRefused(core.nowMs()) < handshakeTimeoutMs() || keepsRefusedSocket()) {
      requireNewHandshake();
    } else {
      failHandshake();
    }
  }

  /** Ends a handshake that did not make the connection ready. The socket stays open. */
  private void requireNewHandshake() {
    transitionTo(state.isEstablished() ? UpstreamState.REFUSED : UpstreamState.CONNECT_RETRY);
    if (isHandshakeOutdated()) {
      backoff.atOnce();
      requestFlush();
    }
    core.scheduleTick();
  }

  @Override
  public final void onConnectFailed(UpstreamSocket which) {
    if (which == socket && state.isHandshaking()) {
      backoff.failed(core.nowMs());
      disconnect(Disconnect.LOST);
      core.scheduleTick();
    } else if (isDraining(which)) {
      onSocketLost(which);
    }
  }

  @Override
  public void onSocketLost(UpstreamSocket which) {
    if (which == socket && socket != null) {
      backoff.lost(core.nowMs());
      disconnect(Disconnect.LOST).close();
      requestFlush();
      core.scheduleTick();
    }
  }
}
