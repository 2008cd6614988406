package io.vedette.sentinel.redis.core;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/** The state of a connection to a monitored process, including pending replies and ping times. */
final class InstanceLink {
  /** Commands without a reply at which no more are sent. */
  static final int MAX_AWAITED = 100;

  final long id;
  private final long madeMs;
  final Deque<Consumer<RedisReply>> awaited = new ArrayDeque<>();
  private boolean open;
  private int openings;
  private boolean lost;
  private boolean refused;
  private long openedMs;
  private boolean isAwaitingFirstPing;

  /** The opening that was asked for a password; 0 if a later one was let in, or none was asked. */
  private int shutOutOpening;

  /** Since when a ping is without a good answer; -1 if none is. */
  long unansweredMs = -1;

  long pingedMs;
  long answeredMs;
  long wellMs;

  /** How long the last ping took. */
  long roundTripMs;

  String localHost = "";

  InstanceLink(long id, long nowMs) {
    this.id = id;
    madeMs = nowMs;
    answeredMs = nowMs;
    wellMs = nowMs;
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
    shutOutOpening = openings;
  }

  void markAuthenticated() {
    if (!needsNewLogin()) {
      shutOutOpening = 0;
    }
  }

  boolean isShutOut() {
    return shutOutOpening > 0;
  }

  /** Also if the server asks for none any more: the subscription to hellos was refused as well. */
  boolean needsNewLogin() {
    return shutOutOpening == openings;
  }

  /** How often it was opened. */
  int openings() {
    return openings;
  }

  boolean isOpen() {
    return open;
  }

  /** Nobody listens where a process was: it has ended. */
  boolean isProvenDead() {
    return lost && refused;
  }

  /** Whether the other end has ever answered a ping, or refused a connection. */
  boolean hasShownAnything() {
    return refused || answeredMs > madeMs;
  }

  boolean isOpenFor(long ms, long nowMs) {
    return open && nowMs - openedMs >= ms;
  }

  /** For how long nothing good was heard. */
  long silentMs(long nowMs) {
    if (unansweredMs >= 0) {
      return nowMs - unansweredMs;
    }
    return open ? 0 : nowMs - wellMs;
  }

  /** This sentinel was away itself: what it did not hear meanwhile proves nothing. */
  void discountPause(long awayMs) {
    wellMs += awayMs;
    if (unansweredMs >= 0) {
      unansweredMs += awayMs;
    }
  }
}
