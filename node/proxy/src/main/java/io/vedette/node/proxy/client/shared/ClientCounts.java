package io.vedette.node.proxy.client.shared;

import java.util.Arrays;

/** The client counts that INFO reports, of one proxy or of several. */
public record ClientCounts(
    long connected, long blocked, long tracking, long subscribed, long watching) {
  static final ClientCounts NONE = new ClientCounts(0, 0, 0, 0, 0);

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
