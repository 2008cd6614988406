package io.vedette.node.proxy.client;

import java.util.Arrays;

/** The client counts that INFO reports, of one proxy or of several. */
public record ClientCounts(
    long connected, long blocked, long tracking, long subscribed, long watching) {
  static final ClientCounts NONE = new ClientCounts(0, 0, 0, 0, 0);

  public static ClientCounts of(ClientRegistry registry) {
    long blocked = 0;
    long tracking = 0;
    long subscribed = 0;
    long watching = 0;
    for (ProxyClientInfo client : registry.all()) {
      blocked += client.isBlocked() ? 1 : 0;
      tracking += client.isTracking() ? 1 : 0;
      subscribed += client.isSubscriber() ? 1 : 0;
      watching += client.isWatching() ? 1 : 0;
    }
    return new ClientCounts(registry.count(), blocked, tracking, subscribed, watching);
  }

  /** Parses {@link #encode}, and ignores counts that a later release has appended. */
  public static ClientCounts parse(String text) {
    long[] counts = Arrays.stream(text.split(",")).mapToLong(Long::parseLong).toArray();
    return new ClientCounts(counts[0], counts[1], counts[2], counts[3], counts[4]);
  }

  public String encode() {
    return connected + "," + blocked + "," + tracking + "," + subscribed + "," + watching;
  }

  public ClientCounts plus(ClientCounts other) {
    return new ClientCounts(
        connected + other.connected,
        blocked + other.blocked,
        tracking + other.tracking,
        subscribed + other.subscribed,
        watching + other.watching);
  }
}
