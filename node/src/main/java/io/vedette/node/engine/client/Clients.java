package io.vedette.node.engine.client;

import io.vedette.auth.login.Authenticator;
import io.vedette.auth.login.ClientAddress;
import io.vedette.node.stats.CopyStats;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.client.OutputBufferLimit;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.ProxySocket;
import io.vedette.store.command.Session;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The clients of a copy by id. Confined to the shard's thread. */
public final class Clients {
  private static final Refusal TOO_MANY =
      Refusal.of(ErrorCode.ERR, "max number of clients reached");
  private static final Refusal DENIED =
      Refusal.of(
          ErrorCode.DENIED,
          "Redis is running in protected mode because protected mode is enabled and "
              + "no password is set for the default user. In this mode connections are only "
              + "accepted from the loopback interface. If you want to connect from external "
              + "computers to Redis you may adopt one of the following solutions: 1) Just disable "
              + "protected mode sending the command 'CONFIG SET protected-mode no' from the "
              + "loopback interface by connecting to Redis from the same host the server is "
              + "running, however MAKE SURE Redis is not publicly accessible from internet if you "
              + "do so. Use CONFIG REWRITE to make this change permanent. 2) Alternatively you can "
              + "just disable the protected mode by editing the Redis configuration file, and "
              + "setting the protected mode option to 'no', and then restarting the server. 3) If "
              + "you started the server manually just for testing, restart it with the "
              + "'--protected-mode no' option. 4) Setup a an authentication password for the "
              + "default user. NOTE: You only need to do one of the above things in order for the "
              + "server to start accepting connections from the outside.");

  private final Map<Long, ClientInputQueue> byId = new TreeMap<>();
  private final ClientPolicy policy;
  private final Authenticator authenticator;
  private final CopyStats stats;
  private Consumer<Session> leaving = session -> {};
  private Consumer<Session> expiring = _ -> {};
  private long evicted;

  /** The session of this copy's master; null if there is no link. */
  private Session master;

  public Clients(ClientPolicy policy, Authenticator authenticator, CopyStats stats) {
    this.policy = policy;
    this.authenticator = authenticator;
    this.stats = stats;
  }

  /** Adds a cleanup action for clients that disconnect or are reset. */
  public void onLeave(Consumer<Session> action) {
    leaving = leaving.andThen(action);
  }

  /** Adds a cleanup action for silent proxy connections. It must tell the proxy what has ended. */
  public void onProxyExpired(Consumer<Session> action) {
    expiring = expiring.andThen(action);
  }

  public void expireProxy(Session connection) {
    expiring.accept(connection);
  }

  /** Runs the cleanup actions for a client that stays connected. */
  public void reset(Session session) {
    leaving.accept(session);
  }

  public void onConnected(ClientInputQueue client) {
    stats.recordConnection();
    Refusal refusal = refusal(client.session());
    if (refusal != null) {
      stats.recordRejectedConnection();
      byte[] text = ("-" + refusal.reply() + "\r\n").getBytes(StandardCharsets.US_ASCII);
      client.session().socket().send(text, 0, text.length);
      client.session().closeAfterReply(true);
      client.session().socket().close();
      return;
    }
    authenticator.onConnected(client.session());
    byId.put(client.session().id(), client);
  }

  private Refusal refusal(Session session) {
    if (byId.size() >= policy.maxClients) {
      return TOO_MANY;
    }
    boolean open = policy.protectedMode && !authenticator.isRequired();
    return open && !ClientAddress.isLoopback(session.remoteAddress()) ? DENIED : null;
  }

  /**
   * Disconnects clients that exceed {@code timeout} or {@code client-output-buffer-limit}. Call it
   * every second.
   *
   * @param nowMs Unix time
   */
  public void closeIdleAndSlow(long nowMs) {
    for (ClientInputQueue client : List.copyOf(byId.values())) {
      Session session = client.session();
      boolean idle =
          policy.timeoutMs > 0
              && session.kind() == ClientKind.NORMAL
              && !session.isMonitor()
              && !session.isBlocked()
              && nowMs - session.lastActiveMs() > policy.timeoutMs;
      if (idle || isTooSlow(client, nowMs)) {
        session.socket().abort();
      }
    }
  }

  /** Closes the client's connection if it is over its hard limit for replies. */
  public void closeIfTooSlow(ClientInputQueue client, long nowMs) {
    if (isTooSlow(client, nowMs)) {
      client.session().socket().abort();
    }
  }

  public boolean isOverHardLimit(Session session, long bytes) {
    long hardBytes = limitOf(session).hardBytes();
    return hardBytes > 0 && bytes > hardBytes;
  }

  private OutputBufferLimit limitOf(Session session) {
    if (session.isMonitor()) {
      return policy.outputLimits.pubsub();
    }
    return session.proxy() != null && session.kind() == ClientKind.PUBSUB
        ? policy.outputLimits.sharedPubsub()
        : policy.outputLimits.of(session.kind());
  }

  private boolean isTooSlow(ClientInputQueue client, long nowMs) {
    Session session = client.session();
    OutputBufferLimit limit = limitOf(session);
    return limit.isSet()
        && client
            .slowReaderWatch()
            .exceeded(limit, client.session().socket().outputBytes(), 0, nowMs);
  }

  /** Marks the connection as closed and returns the client. Its pending commands still run. */
  public ClientInputQueue onDisconnected(ClientInputQueue client) {
    client.closed();
    if (!client.hasEnded() || client.isGone() || client.isDone()) {
      forget(client);
      byId.remove(client.session().id());
    }
    return client;
  }

  /**
   * Removes a client that has ended its input or must close, once its commands have run. It stays
   * listed until its replies are sent, but gets no new messages.
   */
  public void leaveIfDone(ClientInputQueue client) {
    boolean leaves = client.hasEnded() || client.session().closeAfterReply();
    if (!leaves || client.isGone() || !client.isDone()) {
      return;
    }
    forget(client);
    if (client.isClosed()) {
      byId.remove(client.session().id());
    } else if (client.session().kind() == ClientKind.REPLICA) {
      client.session().socket().abort();
    } else {
      client.session().socket().close();
    }
  }

  private void forget(ClientInputQueue client) {
    client.session().watches().clear();
    leaving.accept(client.session());
    client.gone();
  }

  /**
   * Closes the session's connection if it is over its hard limit, or too long over its soft one.
   */
  public void closeIfTooSlow(Session session, long nowMs) {
    ClientInputQueue client = byId.get(session.id());
    if (client != null) {
      closeIfTooSlow(client, nowMs);
    }
  }

  /**
   * Closes a connection and discards its pending output. The client is removed immediately, so that
   * later writes do not serve it.
   */
  public void kill(Session session) {
    if (session == master) {
      session.socket().abort();
      return;
    }
    ClientInputQueue client = byId.get(session.id());
    if (client != null) {
      forget(client);
      byId.remove(session.id());
      session.socket().abort();
    }
  }

  /**
   * Closes the largest connections until their total memory is within the limit.
   *
   * @param bytes their current memory
   * @return the memory that remains
   */
  public long closeLargest(
      Predicate<Session> which, ToLongFunction<Session> size, long bytes, long limitBytes) {
    long left = bytes;
    List<Session> largest =
        sessions().stream()
            .filter(which)
            .sorted(Comparator.comparingLong(size).reversed())
            .toList();
    for (Session session : largest) {
      if (left <= limitBytes) {
        break;
      }
      left -= size.applyAsLong(session);
      evicted++;
      kill(session);
    }
    return left;
  }

  /** How many connections were closed to save memory. */
  public long evicted() {
    return evicted;
  }

  /** Makes a client's further commands wait. */
  public void block(Session session) {
    ClientInputQueue client = byId.get(session.id());
    if (client != null) {
      client.setBlocked(true);
    }
  }

  /** Replies to a blocked client and returns it for resumption; null if it has disconnected. */
  public ClientInputQueue unblock(Session session, byte[] reply) {
    ClientInputQueue client = byId.get(session.id());
    if (client != null && client.isBlocked()) {
      client.setBlocked(false);
      if (reply.length > 0) {
        session.socket().send(reply, 0, reply.length);
      }
      return client;
    }
    return null;
  }

  /** The client of a session; null if its connection has closed. */
  public ClientInputQueue of(Session session) {
    return byId.get(session.id());
  }

  /** Returns the clients that have pending work and are not blocked. */
  public List<ClientInputQueue> stalled() {
    return byId.values().stream().filter(ClientInputQueue::isStalled).toList();
  }

  /**
   * Disconnects clients so that they rediscover the master. Replication links stay open. So do
   * proxy connections, because closing them would leave in-flight writes with an unknown outcome. A
   * proxy's subscription connection is closed, because a replica would repeat the new master's
   * messages on it.
   *
   * @param redirectsClients whether clients stay connected because they follow redirections
   */
  public void disconnectAll(boolean redirectsClients) {
    disconnectAllExcept(_ -> false, redirectsClients);
  }

  /** Disconnects clients as {@link #disconnectAll} does, but keeps those that match. */
  public void disconnectAllExcept(Predicate<Session> isKept, boolean redirectsClients) {
    for (ClientInputQueue client : List.copyOf(byId.values())) {
      Session session = client.session();
      if (isKept.test(session)) {
        continue;
      }
      if (session.kind() == ClientKind.NORMAL && session.proxy() != null) {
        session.proxy().onDemoted();
        leaving.accept(session);
      } else if ((!redirectsClients || session.proxy() != null)
          && (session.kind() == ClientKind.NORMAL || session.kind() == ClientKind.PUBSUB)) {
        session.socket().close();
      }
    }
  }

  /**
   * Called when the copy is reappointed as master, possibly with other slots. Proxies must repeat
   * their handshake before any more of their commands are executed.
   */
  public void onReappointed() {
    for (ClientInputQueue client : byId.values()) {
      ProxySocket proxy = client.session().proxy();
      if (proxy != null) {
        proxy.onReappointed();
      }
    }
  }

  public int count() {
    return byId.size();
  }

  /** Returns the session with this ID; null if it can no longer receive messages. */
  public Session session(long id) {
    ClientInputQueue client = byId.get(id);
    return client == null || client.isGone() ? null : client.session();
  }

  /** Sets the master's session; null if there is no link. */
  public void setMasterSession(Session master) {
    this.master = master;
  }

  /** Returns the connections that CLIENT LIST shows, including the master's, ordered by ID. */
  public Collection<Session> connections() {
    if (master == null) {
      return sessions();
    }
    return Stream.concat(sessions().stream(), Stream.of(master))
        .sorted(Comparator.comparingLong(Session::id))
        .toList();
  }

  /** Whether a client is still connected. It may have disconnected while its command waited. */
  public boolean isConnected(Session session) {
    return byId.containsKey(session.id());
  }

  /** All sessions in order of their ids. */
  public Collection<Session> sessions() {
    return byId.values().stream().map(ClientInputQueue::session).toList();
  }

  /** Sends a push frame to the connections of proxies that have subscribed to it. */
  public void sendToProxies(Predicate<ProxySocket> isSubscribed, ReplyBuffer frame) {
    for (Session session : sessions()) {
      if (session.proxy() != null && isSubscribed.test(session.proxy())) {
        session.socket().send(frame.bytes(), 0, frame.size());
      }
    }
  }
}
