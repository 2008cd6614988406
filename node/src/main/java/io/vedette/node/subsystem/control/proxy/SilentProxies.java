package io.vedette.node.subsystem.control.proxy;

import io.vedette.node.engine.client.ClientInputQueue;
import io.vedette.node.engine.client.Clients;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.Session;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the blocked commands, subscriptions and key tracking of proxy connections that have stopped
 * sending. See "Keepalive" in {@link ProxyCommands}. Confined to the shard's thread.
 */
public final class SilentProxies {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  /** The most that one interval between checks counts, because a stalled master reads nothing. */
  private static final long MAX_INTERVAL_MS = 1_200;

  private static final long MIN_INTERVAL_MS = 500;
  private static final long TIMEOUT_MS = 5_000;

  private final Clients clients;
  private final Map<ClientInputQueue, Silence> connections = new LinkedHashMap<>();
  private long checkedAtMs;

  private static final class Silence {
    long lastActiveMs;
    long durationMs;

    /** Returns whether the timeout has expired in this interval. */
    boolean advance(ClientInputQueue connection, long intervalMs) {
      long activeMs = connection.session().lastActiveMs();
      durationMs =
          activeMs != lastActiveMs || connection.isDelayedByShard() ? 0 : durationMs + intervalMs;
      lastActiveMs = activeMs;
      return durationMs >= TIMEOUT_MS && durationMs - intervalMs < TIMEOUT_MS;
    }
  }

  public SilentProxies(Clients clients, long nowMs) {
    this.clients = clients;
    this.checkedAtMs = nowMs;
    clients.onLeave(session -> {
      if (session.proxy() != null) {
        connections.remove(clients.of(session));
      }
    });
  }

  void onHandshake(Session connection) {
    if (clients.of(connection) instanceof ClientInputQueue client) {
      connections.put(client, new Silence());
    }
  }

  public void tick(long nowMs) {
    long intervalMs = Math.min(nowMs - checkedAtMs, MAX_INTERVAL_MS);
    if (intervalMs < MIN_INTERVAL_MS) {
      return;
    }
    checkedAtMs = nowMs;
    List<Session> expired = new ArrayList<>();
    connections.forEach((connection, silence) -> {
      if (silence.advance(connection, intervalMs)) {
        expired.add(connection.session());
      }
    });
    expired.forEach(this::expire);
  }

  private void expire(Session connection) {
    LOG.info(
        "Connection {} from {} was silent for {} ms; ending its blocked commands,"
            + " subscriptions and tracking",
        connection.name(),
        connection.remoteAddress(),
        TIMEOUT_MS);
    if (connection.kind() == ClientKind.PUBSUB) {
      clients.kill(connection);
    } else {
      // Closing it would leave the outcome of the proxy's writes in flight unknown.
      clients.expireProxy(connection);
    }
  }
}
