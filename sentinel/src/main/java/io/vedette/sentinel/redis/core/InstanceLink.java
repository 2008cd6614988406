package io.vedette.sentinel.redis.core;

import io.vedette.client.Reply;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/** The state of a connection to a monitored process, including pending replies and ping times. */
final class InstanceLink {
  /** The maximum number of pending replies. Further commands are not sent. */
  static final int MAX_AWAITED = 100;

  final long id;
  private final long createdAtMs;
  final Deque<Consumer<Reply>> awaited = new ArrayDeque<>();
  private boolean open;
  private int openings;
  private boolean lost;
  private boolean refused;
  private long openedMs;
  private boolean isAwaitingFirstPing;

  /** The number of the connection that failed authentication; 0 if none did, or after a success. */
  private int authFailedOpening;

  /** When the oldest ping without a valid reply was sent; -1 if there is none. */
  long unansweredMs = -1;

  long pingedMs;
  long answeredMs;
  long lastOkPingReplyMs;

  /** How long the last ping took. */
  long roundTripMs;

  String localHost = "";

  InstanceLink(long id, long nowMs) {
    this.id = id;
    createdAtMs = nowMs;
    answeredMs = nowMs;
    lastOkPingReplyMs = nowMs;
  }

  void onOpened(String host, long nowMs) {
    open = true;
    openings++;
    lost = false;
    refused = false;
    openedMs = nowMs;
    pingedMs = 0;
    localHost = host;
    isAwaitingFirstPing = true;
  }

  void onPingAnswered(long nowMs) {
    answeredMs = nowMs;
    isAwaitingFirstPing = false;
  }

  /** Whether the latest connection has not answered a ping yet. */
  boolean isAwaitingFirstPing() {
    return isAwaitingFirstPing;
  }

  void closed() {
    lost |= open;
    open = false;
    awaited.clear();
  }

  void refused() {
    refused = true;
  }

  void markAuthFailed() {
    authFailedOpening = openings;
  }

  void markAuthenticated() {
    if (!needsNewLogin()) {
      authFailedOpening = 0;
    }
  }

  boolean hasAuthFailed() {
    return authFailedOpening > 0;
  }

  /**
   * Whether this connection failed authentication. It must reconnect even if the password has been
   * removed since, because the hello subscription was rejected too.
   */
  boolean needsNewLogin() {
    return authFailedOpening == openings;
  }

  /** Returns how many times the link has connected. */
  int openings() {
    return openings;
  }

  boolean isOpen() {
    return open;
  }

  /** Whether the connection was lost and reconnecting was refused, so the process has exited. */
  boolean isProvenDead() {
    return lost && refused;
  }

  /** Whether the other end has ever answered a ping, or refused a connection. */
  boolean hasRepliedOrRefused() {
    return refused || answeredMs > createdAtMs;
  }

  boolean isOpenFor(long ms, long nowMs) {
    return open && nowMs - openedMs >= ms;
  }

  /** Returns how long the instance has been unresponsive. */
  long silentMs(long nowMs) {
    if (unansweredMs >= 0) {
      return nowMs - unansweredMs;
    }
    return open ? 0 : nowMs - lastOkPingReplyMs;
  }

  /** Excludes a pause of this sentinel from the instance's measured silence. */
  void discountPause(long localPauseMs) {
    lastOkPingReplyMs += localPauseMs;
    if (unansweredMs >= 0) {
      unansweredMs += localPauseMs;
    }
  }
}
