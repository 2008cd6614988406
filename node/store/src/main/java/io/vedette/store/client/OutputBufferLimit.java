package io.vedette.store.client;

/**
 * Limits the lag of a log reader: never more than {@code hardBytes}, and more than {@code
 * softBytes} for at most {@code softMs}. 0 means no limit. Corresponds to Redis's {@code
 * client-output-buffer-limit replica 256mb 64mb 60}.
 */
public record OutputBufferLimit(long hardBytes, long softBytes, long softMs) {
  /** Redis's default for replicas. */
  public static final OutputBufferLimit REPLICA =
      new OutputBufferLimit(256L << 20, 64L << 20, 60_000);

  /** Whether there is any limit. */
  public boolean isSet() {
    return hardBytes > 0 || softBytes > 0;
  }

  /**
   * @param backlogBytes a lower bound for the limit, since the backlog is kept anyway
   */
  public boolean isHardLimitExceeded(long lagBytes, long backlogBytes) {
    return hardBytes > 0 && lagBytes > Math.max(hardBytes, backlogBytes);
  }

  /** Returns the limit at which a reader is halfway to being disconnected. */
  public OutputBufferLimit half() {
    return new OutputBufferLimit(hardBytes / 2, softBytes, softMs / 2);
  }

  /** Tracks how long a reader has exceeded the soft limit. */
  public static final class Watch {
    private static final long NOT_EXCEEDED = -1;
    private long overSinceMs = NOT_EXCEEDED;

    /** Whether the reader lags so much that it must be disconnected. */
    public boolean exceeded(OutputBufferLimit limit, long lagBytes, long backlogBytes, long nowMs) {
      if (limit.isHardLimitExceeded(lagBytes, backlogBytes)) {
        return true;
      }
      if (limit.softBytes <= 0 || lagBytes <= Math.max(limit.softBytes, backlogBytes)) {
        overSinceMs = NOT_EXCEEDED;
        return false;
      }
      if (overSinceMs == NOT_EXCEEDED) {
        overSinceMs = nowMs;
      }
      return nowMs - overSinceMs > limit.softMs;
    }
  }
}
