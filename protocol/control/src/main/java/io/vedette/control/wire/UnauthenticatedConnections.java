package io.vedette.control.wire;

import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the number and lifetime of control port connections that have not completed the handshake.
 * Cluster members complete it within milliseconds. Confined to the event loop.
 */
final class UnauthenticatedConnections {
  private static final Logger LOG = LoggerFactory.getLogger("Control");

  private static final int MAX_WAIT_MS = 10_000;
  private static final int MAX_CONNECTIONS = 256;

  /** Rejections are logged once per address, for at most this many addresses. */
  private static final int MAX_LOGGED_HOSTS = 64;

  private final Set<Channel> waiting = new LinkedHashSet<>();
  private final Set<String> logged = new HashSet<>();

  void add(Channel channel) {
    if (waiting.size() == MAX_CONNECTIONS) {
      Iterator<Channel> oldest = waiting.iterator();
      Channel first = oldest.next();
      oldest.remove();
      first.close();
    }
    waiting.add(channel);
    channel.closeFuture().addListener(closed -> waiting.remove(channel));
    channel
        .eventLoop()
        .schedule(
            () -> {
              if (waiting.contains(channel)) {
                channel.close();
              }
            },
            MAX_WAIT_MS,
            TimeUnit.MILLISECONDS);
  }

  /** Exempts the connection from the limits. */
  void markAuthenticated(Channel channel) {
    waiting.remove(channel);
  }

  /** Closes the connection and logs the reason. */
  void refuse(Channel channel, String reason) {
    String host =
        channel.remoteAddress() instanceof InetSocketAddress from
            ? from.getAddress().getHostAddress()
            : String.valueOf(channel.remoteAddress());
    if (logged.size() < MAX_LOGGED_HOSTS && logged.add(host)) {
      LOG.warn("Rejected a control connection from {}: {}", host, reason);
    }
    channel.close();
  }
}
