package io.vedette.control.wire;

import io.vedette.runtime.retry.Backoff;
import io.vedette.runtime.state.ProtocolState;

/**
 * The state machine of the control connection to one peer. It decides when to connect, when to ping
 * and when to time out. Does no I/O; times are milliseconds on one monotonic clock.
 *
 * <pre>
 *   phase         event                                      next phase
 *   DISCONNECTED  traffic to or from the peer, after backoff CONNECTING
 *   CONNECTING    connected                                  HANDSHAKING
 *   HANDSHAKING   greeting received                          OPEN
 *   any           timeout, or connection closed              DISCONNECTED
 * </pre>
 *
 * <p>Time during which this process was itself paused does not count toward a timeout. {@link
 * #tick} detects such a pause from how late it is called.
 */
final class PeerState {
  /** The interval between calls of {@link #tick}. */
  static final int TICK_MS = 100;

  /** The interval that suffices while the connection is open. */
  static final int SETTLED_TICK_MS = 5 * TICK_MS;

  /**
   * The connect timeout. The kernel retransmits a SYN after a second and then backs off, so a new
   * attempt is faster.
   */
  static final int CONNECT_TIMEOUT_MS = 1_000;

  /** A fixed timeout would never let a handshake with an overloaded peer finish. */
  private static final Backoff HANDSHAKE_TIMEOUTS = new Backoff(1_500, 6_000);

  /** While messages are sent, a peer that has sent nothing for this long is pinged. */
  static final int PING_INTERVAL_MS = 1_000;

  /**
   * A peer that keeps sending is pinged only this often. Its traffic rules out a partition, but not
   * the loss of this one connection, for example in a firewall.
   */
  static final int MAX_PING_INTERVAL_MS = 5_000;

  static final int PING_TIMEOUT_MS = 1_500;
  static final Backoff BACKOFF = new Backoff(100, 800);

  /** A peer that has not responded for this long is reported as silent. */
  static final int SILENT_MS = 3_000;

  /** The connection is closed after this time without traffic in either direction. */
  static final int IDLE_TIMEOUT_MS = 30_000;

  /**
   * The timestamp of an event that has not happened. It is earlier than any other and safe to
   * subtract.
   */
  static final long NEVER = Long.MIN_VALUE / 2;

  enum Phase implements ProtocolState<Phase> {
    DISCONNECTED,
    CONNECTING,
    HANDSHAKING,
    OPEN;

    @Override
    public boolean canTransitionTo(Phase next) {
      return switch (next) {
        case DISCONNECTED -> true;
        case CONNECTING -> this == DISCONNECTED;
        case HANDSHAKING -> this == CONNECTING || this == HANDSHAKING;
        case OPEN -> this == HANDSHAKING;
      };
    }
  }

  /** What the caller of {@link #tick} has to do. */
  enum Action {
    NONE,
    CONNECT,
    PING,
    DISCONNECT
  }

  private Phase phase = Phase.DISCONNECTED;
  private long phaseSinceMs;
  private long connectAtMs;
  private long failures;
  private long handshakeTimeouts;
  private boolean isNeeded;
  private long lastSentMs;
  private long lastReceivedMs = NEVER;
  private boolean hasSentSincePing;
  private boolean isPingUrgent;
  private long pendingPingMs = NEVER;
  private long lastPingMs;
  private long unansweredSinceMs = NEVER;
  private long lastTickMs;

  PeerState(long nowMs) {
    lastTickMs = nowMs;
    lastSentMs = nowMs;
    connectAtMs = nowMs;
  }

  Phase phase() {
    return phase;
  }

  /** Records that there is a message for the peer. */
  void onSend(long nowMs) {
    isNeeded = true;
    hasSentSincePing = true;
    lastSentMs = nowMs;
    if (unansweredSinceMs == NEVER) {
      unansweredSinceMs = nowMs;
    }
  }

  /**
   * Records when the last frame arrived on the peer's own connection. A peer that sends keeps this
   * connection open too, so that an urgent message does not have to wait for a handshake.
   */
  void onReceived(long receivedMs) {
    if (receivedMs > lastReceivedMs) {
      lastReceivedMs = receivedMs;
      isNeeded = true;
      if (phase == Phase.OPEN && pendingPingMs == NEVER) {
        unansweredSinceMs = NEVER;
      }
    }
  }

  Action tick(long nowMs) {
    long lateMs = nowMs - lastTickMs - SETTLED_TICK_MS;
    lastTickMs = nowMs;
    if (lateMs > 0) {
      extendTimeouts(lateMs);
    }
    return switch (phase) {
      case DISCONNECTED -> isNeeded && nowMs >= connectAtMs ? Action.CONNECT : Action.NONE;
      case CONNECTING -> disconnectIf(nowMs - phaseSinceMs >= CONNECT_TIMEOUT_MS);
      case HANDSHAKING ->
          disconnectIf(nowMs - phaseSinceMs >= HANDSHAKE_TIMEOUTS.delayMs(handshakeTimeouts + 1));
      case OPEN ->
          pendingPingMs == NEVER
              ? pingIfDue(nowMs)
              : disconnectIf(nowMs - pendingPingMs >= PING_TIMEOUT_MS);
    };
  }

  private static Action disconnectIf(boolean isTimedOut) {
    return isTimedOut ? Action.DISCONNECT : Action.NONE;
  }

  boolean isPeerSending(long nowMs) {
    return nowMs - lastReceivedMs < PING_INTERVAL_MS;
  }

  /**
   * Records the peer's report that it receives nothing. This connection may have failed although
   * the peer's own still works.
   */
  void onPeerMissesTraffic() {
    isPingUrgent = phase == Phase.OPEN;
  }

  private Action pingIfDue(long nowMs) {
    int intervalMs =
        isPeerSending(nowMs) && !isPingUrgent ? MAX_PING_INTERVAL_MS : PING_INTERVAL_MS;
    if (!hasSentSincePing || nowMs - lastPingMs < intervalMs) {
      return Action.NONE;
    }
    hasSentSincePing = false;
    isPingUrgent = false;
    pendingPingMs = nowMs;
    lastPingMs = nowMs;
    return Action.PING;
  }

  private void extendTimeouts(long lateMs) {
    phaseSinceMs += lateMs;
    if (pendingPingMs != NEVER) {
      pendingPingMs += lateMs;
    }
    if (unansweredSinceMs != NEVER) {
      unansweredSinceMs += lateMs;
    }
  }

  void onConnecting(long nowMs) {
    enter(Phase.CONNECTING, nowMs);
  }

  void onConnected(long nowMs) {
    enter(Phase.HANDSHAKING, nowMs);
  }

  void onOpen(long nowMs) {
    enter(Phase.OPEN, nowMs);
    failures = 0;
    handshakeTimeouts = 0;
    lastPingMs = nowMs;
    hasSentSincePing = false;
    onPong();
  }

  void onPong() {
    pendingPingMs = NEVER;
    unansweredSinceMs = NEVER;
  }

  /**
   * Records the end of the connection.
   *
   * @param closedByPeer whether the peer closed or refused it; only then is the next attempt
   *     delayed
   */
  void onClosed(boolean closedByPeer, long nowMs) {
    if (phase == Phase.HANDSHAKING && !closedByPeer) {
      handshakeTimeouts++;
    }
    pendingPingMs = NEVER;
    isNeeded = false;
    connectAtMs = closedByPeer ? nowMs + BACKOFF.delayMs(++failures) : nowMs;
    enter(Phase.DISCONNECTED, nowMs);
  }

  /** Records that the peer has connected. It is reachable, but may have seen a network fault. */
  void onPeerGreeting(long nowMs) {
    connectAtMs = nowMs;
    isPingUrgent = phase == Phase.OPEN;
  }

  /** Returns for how long messages have been unanswered; 0 if none are. */
  long silentMs(long nowMs) {
    boolean isSending = nowMs - lastSentMs < IDLE_TIMEOUT_MS;
    return unansweredSinceMs != NEVER && isSending ? nowMs - unansweredSinceMs : 0;
  }

  boolean isUnanswered() {
    return unansweredSinceMs != NEVER;
  }

  boolean isIdle(long nowMs) {
    return nowMs - Math.max(lastSentMs, lastReceivedMs) >= IDLE_TIMEOUT_MS;
  }

  private void enter(Phase next, long nowMs) {
    phase = phase.transitionTo(next);
    phaseSinceMs = nowMs;
  }
}
