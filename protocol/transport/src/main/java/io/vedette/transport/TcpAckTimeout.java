package io.vedette.transport;

/**
 * Measures how long sent TCP data has gone without any acknowledgment. The kernel of a busy or
 * stopped peer still acknowledges data, so silence indicates a broken network path, on which the
 * retransmission interval keeps doubling. Does no I/O.
 */
final class TcpAckTimeout {
  static final int CHECK_INTERVAL_MS = 500;

  private long lastCheckMs;
  private long silentMs;

  TcpAckTimeout(long nowMs) {
    lastCheckMs = nowMs;
  }

  /**
   * Records a sample.
   *
   * @param segments the number of unacknowledged segments
   * @param lastAckMs the time since the last acknowledgment
   * @return how long data has been observed to wait without any acknowledgment
   */
  long check(long segments, long lastAckMs, long nowMs) {
    long sinceMs = nowMs - lastCheckMs;
    lastCheckMs = nowMs;
    // After a stall of this process, the data may have been sent just now.
    silentMs =
        segments > 0 && lastAckMs >= sinceMs ? silentMs + Math.min(sinceMs, CHECK_INTERVAL_MS) : 0;
    return silentMs;
  }
}
