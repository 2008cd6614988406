package io.vedette.node.engine;

import io.vedette.auth.login.Authenticator;
import io.vedette.auth.login.ClientAddress;
import io.vedette.node.log.ReaderLimit;
import io.vedette.node.stats.CopyStats;
import io.vedette.protocol.resp.ReplyBuffer;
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
  private static final String TOO_MANY = "ERR max number of clients reached";
  private static final String DENIED =
      "DENIED Redis is running in protected mode because protected mode is enabled and "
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
          + "server to start accepting connections from the outside.";

  private final Map<Long, ClientInputQueue> byId = new TreeMap<>();
  private final ClientPolicy policy;
  private final Authenticator authenticator;
  private final CopyStats stats;
  private Consumer<Session> leaving = session -> {};
  private long evicted;

  /** The master that the copy follows; null: there is no link to one. */
  private Session master;

  /** Admits and keeps clients as the policy says. */
  public Clients(ClientPolicy policy, Authenticator authenticator, CopyStats stats) {
    this.policy = policy;
    this.authenticator = authenticator;
    this.stats = stats;
  }

  /** Has something done with each client that is to be told nothing any more. */
  public void onLeave(Consumer<Session> action) {
    leaving = leaving.andThen(action);
  }

  /** The client stays, and hears of nothing that it asked for before. */
  public void reset(Session session) {
    leaving.accept(session);
  }

  void onConnected(ClientInputQueue client) {
    stats.recordConnection();
    String refusal = refusal(client.session());
    if (refusal != null) {
      stats.recordRejectedConnection();
      byte[] text = ("-" + refusal + "\r\n").getBytes(StandardCharsets.US_ASCII);
      client.session().socket().send(text, 0, text.length);
      client.session().closeAfterReply(true);
      client.session().socket().close();
      return;
    }
    authenticator.onConnected(client.session());
    byId.put(client.session().id(), client);
  }

  private String refusal(Session session) {
    if (byId.size() >= policy.maxClients) {
      return TOO_MANY;
    }
    boolean open = policy.protectedMode && !authenticator.isRequired();
    return open && !ClientAddress.isLoopback(session.remoteAddress()) ? DENIED : null;
  }

  /**
   * Closes the connections of clients that were idle for {@code timeout}, or that leave more
   * replies untaken than {@code client-output-buffer-limit} allows. To be called every second.
   *
   * @param nowMs milliseconds since 1970
   */
  void closeIdleAndSlow(long nowMs) {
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
  void closeIfTooSlow(ClientInputQueue client, long nowMs) {
    if (isTooSlow(client, nowMs)) {
      client.session().socket().abort();
    }
  }

  boolean isOverHardLimit(Session session, long bytes) {
    long hardBytes = limitOf(session).hardBytes();
    return hardBytes > 0 && bytes > hardBytes;
  }

  private ReaderLimit limitOf(Session session) {
    if (session.isMonitor()) {
      return policy.outputLimits.pubsub();
    }
    return session.proxy() != null && session.kind() == ClientKind.PUBSUB
        ? policy.outputLimits.sharedPubsub()
        : policy.outputLimits.of(session.kind());
  }

  private boolean isTooSlow(ClientInputQueue client, long nowMs) {
    Session session = client.session();
    ReaderLimit limit = limitOf(session);
    return limit.isSet()
        && client
            .slowReaderWatch()
            .exceeded(limit, client.session().socket().outputBytes(), 0, nowMs);
  }

  /**
   * The connection has closed; returns the client, for which something may be left to execute: what
   * it sent before it left is executed all the same.
   */
  ClientInputQueue onDisconnected(ClientInputQueue client) {
    client.closed();
    if (!client.hasEnded() || client.isGone() || client.isDone()) {
      forget(client);
      byId.remove(client.session().id());
    }
    return client;
  }

  /**
   * Forgets a client that sends nothing more, or is sent away behind its last reply, if all that
   * counts of what it sent is executed. Its connection closes when its replies have left, and is
   * listed until then, but nobody tells it anything more.
   */
  void leaveIfDone(ClientInputQueue client) {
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
  void closeIfTooSlow(Session session, long nowMs) {
    ClientInputQueue client = byId.get(session.id());
    if (client != null) {
      closeIfTooSlow(client, nowMs);
    }
  }

  /**
   * Closes a client's connection, whatever it has not taken yet. It is gone at once and not only
   * when the connection has closed: what is pushed behind this must not be given to it.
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
   * Closes the largest connections until all together take no more than the limit.
   *
   * @param bytes that they take now
   * @return what they take then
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

  /** Answers a waiting client; returns it so that it goes on, or null if it is gone. */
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

  /** Clients with commands that wait, or waited, though nothing blocks them. */
  List<ClientInputQueue> stalled() {
    return byId.values().stream().filter(ClientInputQueue::isStalled).toList();
  }

  /**
   * Sends all clients away, so that they ask again who is the master; links stay. Proxies are told
   * who it is, and go by themselves: if their connections were closed, they could not know whether
   * a write that was on its way has been executed.
   *
   * @param guided whether clients stay, since what they ask for tells them whom to ask
   */
  public void disconnectAll(boolean guided) {
    for (ClientInputQueue client : List.copyOf(byId.values())) {
      Session session = client.session();
      if (session.kind() == ClientKind.NORMAL && session.proxy() != null) {
        session.proxy().onDemoted();
        leaving.accept(session);
      } else if (!guided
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

  /** The client of that id, or null if there is none that can be told anything. */
  Session session(long id) {
    ClientInputQueue client = byId.get(id);
    return client == null || client.isGone() ? null : client.session();
  }

  /** Says whom the copy follows; null: there is no link. */
  public void setMasterSession(Session now) {
    master = now;
  }

  /** All connections as CLIENT shows them: clients, and the master; in order of their ids. */
  Collection<Session> connections() {
    if (master == null) {
      return sessions();
    }
    return Stream.concat(sessions().stream(), Stream.of(master))
        .sorted(Comparator.comparingLong(Session::id))
        .toList();
  }

  /** Whether a client is still there: one whose command had to wait may have left meanwhile. */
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
