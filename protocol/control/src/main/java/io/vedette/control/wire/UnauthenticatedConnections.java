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

  /** Addresses whose refusal was told. Those beyond are refused in silence. */
  private static final int MAX_TOLD = 64;

  private final Set<Channel> waiting = new LinkedHashSet<>();
  private final Set<String> logged = new HashSet<>();

  /** One has connected. */
  void add(Channel stranger) {
    if (waiting.size() == MAX_CONNECTIONS) {
      Iterator<Channel> longest = waiting.iterator();
      Channel first = longest.next();
      longest.remove();
      first.close();
    }
    waiting.add(stranger);
    stranger.closeFuture().addListener(closed -> waiting.remove(stranger));
    stranger
        .eventLoop()
        .schedule(
            () -> {
              if (waiting.contains(stranger)) {
                stranger.close();
              }
            },
            MAX_WAIT_MS,
            TimeUnit.MILLISECONDS);
  }

  /** It has said who it is, and may stay. */
  void markAuthenticated(Channel channel) {
    waiting.remove(channel);
  }

  /** It has no business here. */
  void refuse(Channel stranger, String reason) {
    String host =
        stranger.remoteAddress() instanceof InetSocketAddress from
            ? from.getAddress().getHostAddress()
            : String.valueOf(stranger.remoteAddress());
    if (logged.size() < MAX_TOLD && logged.add(host)) {
      LOG.warn("Rejected a control connection from {}: {}", host, reason);
    }
    stranger.close();
  }
}
