package io.vedette.sentinel.api;

import io.vedette.auth.acl.User;
import io.vedette.auth.login.ClientState;
import io.vedette.auth.login.ClientStats;
import io.vedette.auth.login.Request;
import java.util.LinkedHashSet;
import java.util.Set;

/** State of one client of the Sentinel API. Confined to the port's event loop. */
final class SentinelSession extends ClientState {
  /** How the session reaches its socket. */
  interface Wire {
    String remoteAddress();

    String localAddress();

    /** Sends bytes that answer nothing; closes the connection if too much is waiting already. */
    void push(byte[] resp);

    /**
     * Gives the reply that the session was {@linkplain #waiting} for, and goes on with what the
     * client sent since. Callable from any thread.
     */
    void answer(byte[] resp);

    /** Closes after what is waiting has been sent. */
    void closeAfterFlush();
  }

  final Wire wire;
  final Set<String> channels = new LinkedHashSet<>();
  final Set<String> patterns = new LinkedHashSet<>();
  String lastCommand = "NULL";

  /** The command that is being executed, byte for byte; replies to it go elsewhere if it waits. */
  Request asked;

  /**
   * A reply is outstanding that another thread will give: nothing is executed until it is there.
   */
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

  /** Promises that {@link Wire#answer} will give the reply of the command being executed. */
  void defer() {
    waiting = true;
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
  protected boolean isInTransaction() {
    return false;
  }

  @Override
  protected boolean hasForbiddenSubscription(User user) {
    return !channels.stream().allMatch(channel -> user.allowsChannel(channel, false))
        || !patterns.stream().allMatch(pattern -> user.allowsChannel(pattern, true));
  }
}
