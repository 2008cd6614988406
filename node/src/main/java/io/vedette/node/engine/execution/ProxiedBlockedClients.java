package io.vedette.node.engine.execution;

import io.vedette.node.engine.blocking.BlockedClients;
import io.vedette.node.engine.blocking.ElementOffers;
import io.vedette.node.engine.client.ClientInputQueue;
import io.vedette.node.engine.client.Clients;
import io.vedette.node.engine.reply.HeldReplies;
import io.vedette.node.engine.reply.PushMessages;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.ClientSocket;
import io.vedette.store.command.ClientUnblocker;
import io.vedette.store.command.Session;
import io.vedette.store.reply.NumberedCommands;
import io.vedette.store.reply.NumberedCommands.Deferred;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks the blocking commands of proxy clients. Each gets its own session, so the shared upstream
 * connection is not blocked, and its reply is sent as a push frame (see {@link
 * ProxyCommands#BLOCK}). Only the proxies' client limits bound their number. Confined to the
 * shard's thread.
 */
public final class ProxiedBlockedClients {
  private final BlockedClients blocked;
  private final PushMessages pushes;
  private final Clients clients;
  private final HeldReplies held;
  private final Map<Session, Map<Long, Session>> byConnection = new IdentityHashMap<>();
  private final Map<Session, PushSocket> sockets = new IdentityHashMap<>();
  private final ReplyBuffer frame = new ReplyBuffer();

  ProxiedBlockedClients(
      BlockedClients blocked, PushMessages pushes, Clients clients, HeldReplies held) {
    this.blocked = blocked;
    this.pushes = pushes;
    this.clients = clients;
    this.held = held;
    clients.onLeave(this::left);
    clients.onProxyExpired(this::returnToProxy);
  }

  /** Creates the session for a proxied command that blocks under this ID. */
  Session begin(Session connection, long id) {
    NumberedCommands numbered = connection.numberedCommands();
    PushSocket socket = new PushSocket(connection, id, numbered == null ? null : numbered.defer());
    Session session =
        new Session(
            connection.id(),
            connection.remoteAddress(),
            connection.localAddress(),
            connection.connectedAtMs(),
            socket);
    session.select(connection.db());
    session.protocol(connection.protocol());
    session.authenticated(true);
    session.confirmedBy(connection.confirmedBy());
    sockets.put(session, socket);
    byConnection.computeIfAbsent(connection, c -> new HashMap<>()).put(id, session);
    return session;
  }

  /** Returns whether {@link #begin} created the session. */
  boolean has(Session session) {
    return sockets.containsKey(session);
  }

  /**
   * Returns the exactly-once sequence number of a session's blocked command; null if it has none.
   */
  Deferred numberOf(Session session) {
    PushSocket socket = sockets.get(session);
    return socket == null ? null : socket.number;
  }

  /** Returns a proxied session's connection; any other session is returned as is. */
  public Session connectionOf(Session session) {
    PushSocket socket = sockets.get(session);
    return socket == null ? session : socket.connection;
  }

  /** Returns the elements that are reserved for proxy clients blocked on keys in several shards. */
  public ElementOffers offers() {
    return blocked.offers();
  }

  /**
   * Sends the reply of a proxied command.
   *
   * @param offset the offset that must be durable or confirmed first, if required
   */
  void answer(
      Session session, ReplyBuffer reply, long offset, boolean undurable, ConfirmPolicy awaited) {
    PushSocket socket = sockets.get(session);
    frame.clear();
    frame.pushFrame(3);
    frame.bulk(ProxyCommands.WAIT_PUSH);
    frame.integer(socket.id);
    frame.raw(reply.bytes(), 0, reply.size());
    forget(socket.connection, socket.id);
    ClientInputQueue waiting =
        (undurable || awaited != ConfirmPolicy.NO) && !pushes.isRunning(socket.connection)
            ? clients.of(socket.connection)
            : null;
    if (waiting != null) {
      held.hold(waiting, frame.bytes(), frame.size(), offset, undurable, awaited);
    } else {
      // The push message is sent after the replies of its own batch, so it waits if they are held.
      pushes.push(socket.connection, frame.bytes(), 0, frame.size());
    }
  }

  /** Cancels the blocked command of a disconnected client, if there is one. */
  public void cancelWait(Session connection, long id) {
    Map<Long, Session> ids = byConnection.get(connection);
    Session session = ids == null ? null : ids.get(id);
    if (session != null) {
      blocked.remove(session);
      forget(connection, id);
    }
  }

  /** Returns the handle that unblocks a client early; null if it is no longer blocked. */
  public ClientUnblocker unblocker(Session connection, long id) {
    Map<Long, Session> ids = byConnection.get(connection);
    Session session = ids == null ? null : ids.get(id);
    return session == null ? null : session.unblocker();
  }

  private void forget(Session connection, long id) {
    Map<Long, Session> ids = byConnection.get(connection);
    if (ids != null) {
      sockets.remove(ids.remove(id));
      if (ids.isEmpty()) {
        byConnection.remove(connection);
      }
    }
  }

  /** Ends a connection's blocked commands with the error that makes the proxy resend them. */
  private void returnToProxy(Session connection) {
    for (Session session :
        new TreeMap<>(byConnection.getOrDefault(connection, Map.of())).values()) {
      session.unblocker().fail(ProxyCommands.STALE_PROXY + " The proxy was silent for too long.");
    }
  }

  private void left(Session connection) {
    blocked.offers().left(connection);
    Map<Long, Session> ids = byConnection.remove(connection);
    if (ids != null) {
      for (Session session : ids.values()) {
        blocked.remove(session);
        sockets.remove(session);
      }
    }
  }

  /** Links a proxied session to the proxy's connection. */
  private record PushSocket(Session connection, long id, Deferred number) implements ClientSocket {
    @Override
    public void send(byte[] bytes, int offset, int length) {
      throw new IllegalStateException("replies to a proxied client must be sent in a frame");
    }

    @Override
    public boolean isWritable() {
      return connection.socket().isWritable();
    }

    @Override
    public void close() {
      connection.socket().close();
    }

    @Override
    public void abort() {
      connection.socket().abort();
    }
  }
}
