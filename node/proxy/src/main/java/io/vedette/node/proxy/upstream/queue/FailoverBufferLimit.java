package io.vedette.node.proxy.upstream.queue;

/**
 * Counts and limits the bytes of the commands that wait for a master, across all upstream
 * connections of one event loop. It also holds the timeout for these commands.
 */
public final class FailoverBufferLimit {
  private final long maxBytes;
  private final long timeoutMs;
  private long bytes;

  public FailoverBufferLimit(long maxBytes, long timeoutMs) {
    this.maxBytes = maxBytes;
    this.timeoutMs = timeoutMs;
  }

  /** Reserves space for a new command; returns false if the limit would be exceeded. */
  boolean tryPark(long more) {
    if (bytes + more > maxBytes) {
      return false;
    }
    bytes += more;
    return true;
  }

  /** Reserves space for a command that was already accepted, ignoring the limit. */
  void park(long more) {
    bytes += more;
  }

  void leave(long fewer) {
    bytes -= fewer;
  }

  public long bytes() {
    return bytes;
  }

  /** Longest time that a command waits. */
  public long timeoutMs() {
    return timeoutMs;
  }

  /** Returns how much of the timeout is left of a wait; zero or less if it has timed out. */
  public long remainingMs(long sinceMs, long nowMs) {
    return timeoutMs - (nowMs - sinceMs);
  }
}
