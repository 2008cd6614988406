package io.vedette.sentinel.api;

import io.vedette.auth.acl.User;
import io.vedette.auth.login.ClientState;
import io.vedette.auth.login.ClientStats;
import io.vedette.auth.login.Request;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** State of one client of the Sentinel API. Confined to the port's event loop. */
final class SentinelSession extends ClientState {
  /** The session's interface to its socket. */
  interface Wire {
    String remoteAddress();

    String localAddress();

    /** Sends a push message. Closes the connection if its output buffer limit is exceeded. */
    void push(byte[] resp);

    /** Sends a deferred reply and resumes the client's queued commands. Thread-safe. */
    void answer(byte[] resp);

    void closeAfterFlush();
  }

  final Wire wire;
  final Set<String> channels = new LinkedHashSet<>();
  final Set<String> patterns = new LinkedHashSet<>();
  String lastCommand = "NULL";

  /** The current request. A deferred reply does not use this request's reply buffer. */
  Request asked;

  /** Whether a deferred reply is pending. Later commands wait for it. */
  boolean waiting;

  boolean closing;

  SentinelSession(long id, Wire wire, long nowMs) {
    super(id, wire.remoteAddress(), wire.localAddress(), nowMs);
    this.wire = wire;
  }

  int subscriptions() {
    return channels.size() + patterns.size();
  }

  boolean isSubscriber() {
    return subscriptions() > 0;
  }

  /** Defers the current command's reply, which {@link Wire#answer} must deliver. */
  void defer() {
    waiting = true;
  }

  /** Defers the current command's reply until other processes have applied its change. */
  void answerAfter(CompletableFuture<Void> delivered, byte[] reply) {
    defer();
    delivered.thenRun(() -> wire.answer(reply));
  }

  @Override
  public String type() {
    return isSubscriber() ? PUBSUB : NORMAL;
  }

  @Override
  protected String flags() {
    return (isSubscriber() ? "P" : "") + (isEvictable() ? "" : "e");
  }

  @Override
  protected ClientStats stats() {
    return new ClientStats(
        -1, 0, channels.size(), patterns.size(), 0, -1, 0, 0, 0, 0, 0, lastCommand, -1);
  }

  @Override
  protected int nextDatabase() {
    return 0;
  }

  @Override
  protected boolean isInTransaction() {
    return false;
  }

  @Override
  protected boolean hasForbiddenSubscription(User user) {
    return !channels.stream().allMatch(channel -> user.allowsChannel(channel, false))
        || !patterns.stream().allMatch(pattern -> user.allowsChannel(pattern, true));
  }
}
