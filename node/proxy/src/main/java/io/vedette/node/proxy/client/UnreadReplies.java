package io.vedette.node.proxy.client;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Limits the replies and messages that all clients of a process's proxy have not read yet.
 *
 * <p>Backpressure alone cannot do that: the size of a reply is unknown when its command starts, and
 * the proxy must keep reading the upstream connections that its clients share. When the limit is
 * exceeded, the client with the most unread bytes is disconnected, as under Redis's {@code
 * maxmemory-clients}.
 *
 * <p>Thread-safe. Only clients with more than {@link #FREE_BYTES} take the lock.
 */
public final class UnreadReplies {
  /** The system property in which the launcher passes the limit under a memory limit. */
  public static final String PROPERTY = "vedette.proxy.unread-bytes";

  /** A client with at most this much unread output is not counted. */
  static final long FREE_BYTES = 1 << 20;

  static final long PROCESS_LIMIT_BYTES = Long.getLong(PROPERTY, Runtime.getRuntime().maxMemory());

  private static final UnreadReplies PROCESS = new UnreadReplies(PROCESS_LIMIT_BYTES);

  private final long limitBytes;
  private final Map<Client, Long> counted = new LinkedHashMap<>();
  private long totalBytes;

  UnreadReplies(long limitBytes) {
    this.limitBytes = limitBytes;
  }

  public static UnreadReplies ofProcess() {
    return PROCESS;
  }

  /**
   * Adds a client.
   *
   * @param disconnect is called at most once, on any thread
   */
  public Client add(Runnable disconnect) {
    return new Client(disconnect);
  }

  /** One client's unread output. Confined to its event loop. */
  public final class Client {
    private final Runnable disconnect;
    private boolean isCounted;

    // Guarded by the enclosing instance.
    private boolean isDisconnected;
    private long largestReplyBytes;

    private Client(Runnable disconnect) {
      this.disconnect = disconnect;
    }

    /** Records the current size, which is 0 once the connection is closed. */
    public void update(long bytes) {
      if (isCounted || bytes > FREE_BYTES) {
        isCounted = bytes > FREE_BYTES;
        Client largest = count(this, isCounted ? bytes : 0);
        if (largest != null) {
          largest.disconnect.run();
        }
      }
    }
  }

  /** Returns the client to disconnect, or null. */
  private synchronized Client count(Client client, long bytes) {
    if (client.isDisconnected) {
      return null;
    }
    Long before = bytes == 0 ? counted.remove(client) : counted.put(client, bytes);
    long growthBytes = bytes - (before == null ? 0 : before);
    totalBytes += growthBytes;
    client.largestReplyBytes = Math.min(bytes, Math.max(client.largestReplyBytes, growthBytes));
    if (totalBytes <= limitBytes || growthBytes <= 0) {
      return null;
    }
    Client largest = Collections.max(counted.entrySet(), Map.Entry.comparingByValue()).getKey();
    // One reply is exempt, so that a value above the limit can be read.
    if (totalBytes - largest.largestReplyBytes <= limitBytes) {
      return null;
    }

    largest.isDisconnected = true;
    totalBytes -= counted.remove(largest);
    return largest;
  }
}
