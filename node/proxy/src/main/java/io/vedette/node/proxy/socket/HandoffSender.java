package io.vedette.node.proxy.socket;

import io.vedette.transport.SocketHandoffChannel;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands off or closes the client connections of one event loop when the proxy stops.
 *
 * <p>If a new process takes over, each open socket is passed to it as soon as the connection has no
 * work in progress. A connection is closed instead if there is no such process, if its state cannot
 * be transferred (for example, subscribers and TLS connections), or if it does not become idle in
 * time.
 */
final class HandoffSender {
  /** How long to wait for a client that is blocked or in a transaction to become idle. */
  private static final long MOVE_MS = 5_000;

  private static final Logger LOG = LoggerFactory.getLogger(HandoffSender.class);

  private final long maxIdleClosesPerTick;
  private final long sinceMs;
  private SocketHandoffChannel way;

  /**
   * @param maxIdleClosesPerTick the maximum number of idle clients closed per tick, to avoid a
   *     reconnect storm
   * @param way the channel to the new process; null if no process takes the connections
   */
  HandoffSender(long maxIdleClosesPerTick, SocketHandoffChannel way, long nowMs) {
    this.maxIdleClosesPerTick = maxIdleClosesPerTick;
    this.way = way;
    this.sinceMs = nowMs;
  }

  /** To be called every few milliseconds until no client is left. */
  void tick(Collection<ProxyConnection> clients, long nowMs) {
    long closed = 0;
    for (ProxyConnection client : List.copyOf(clients)) {
      if (way != null && nowMs - sinceMs < MOVE_MS && client.isMovable()) {
        move(client);
      } else {
        closed += client.closeForShutdown(closed < maxIdleClosesPerTick) ? 1 : 0;
      }
    }
  }

  private void move(ProxyConnection client) {
    try {
      client.move(way);
    } catch (IOException e) {
      LOG.warn(
          "Connection handoff to the new proxy process failed; the remaining clients must"
              + " reconnect: {}",
          e.getMessage());
      way = null;
    }
  }
}
