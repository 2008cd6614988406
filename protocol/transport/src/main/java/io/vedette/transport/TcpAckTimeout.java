package io.vedette.transport;

/**
 * For how long a peer's kernel has acknowledged nothing of what it should. Pure. A peer that is
 * busy, or stopped, acknowledges all the same; a path that is cut does not, and the kernel waits
 * twice as long before each further try.
 */
final class TcpAckTimeout {
  private long lookedMs;
  private long silentMs;

  TcpAckTimeout(long nowMs) {
    lookedMs = nowMs;
  }

  /**
   * Looks once more.
   *
   * @param segments sent and not acknowledged
   * @param lastAckMs how long ago the last acknowledgement came
   * @return for how long there has been none although one was due, as far as seen
   */
  long look(long segments, long lastAckMs, long nowMs) {
    long sinceMs = nowMs - lookedMs;
    lookedMs = nowMs;
    silentMs = segments > 0 && lastAckMs >= sinceMs ? silentMs + sinceMs : 0;
    return silentMs;
  }
}
