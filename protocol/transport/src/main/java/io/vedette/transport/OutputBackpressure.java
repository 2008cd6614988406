package io.vedette.transport;

import java.util.concurrent.atomic.AtomicLong;

/**
 * A process-wide memory budget for replies that clients have not read yet. A client may write a
 * long pipeline before it reads the first reply, so applying backpressure immediately would
 * deadlock the client and the server. The client's commands therefore keep running as long as its
 * pending output fits into the budget.
 *
 * <p>Thread-safe; each {@link Share} is confined to its connection's thread.
 */
public final class OutputBackpressure {
  /** The most that one client gets. */
  public static final long MAX_CLIENT_BYTES = 64L << 20;

  /** The most that all get together; an eighth of the largest heap where that is less. */
  public static final long MAX_BYTES = 256L << 20;

  private static final long STEP_BYTES = 1L << 20;
  private static final OutputBackpressure PROCESS =
      new OutputBackpressure(Math.min(MAX_BYTES, Runtime.getRuntime().maxMemory() / 8));

  private final long maxBytes;
  private final AtomicLong granted = new AtomicLong();

  OutputBackpressure(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /** The room of this process. */
  public static OutputBackpressure ofProcess() {
    return PROCESS;
  }

  /** A new connection's part, empty as yet. */
  public Share share() {
    return new Share();
  }

  /** What one connection has of it. */
  public final class Share {
    private long bytes;

    /** Whether so much output may stay untaken while the client's next commands run. */
    public boolean covers(long outputBytes) {
      while (bytes < outputBytes) {
        if (bytes + STEP_BYTES > MAX_CLIENT_BYTES) {
          return false;
        }
        if (granted.addAndGet(STEP_BYTES) > maxBytes) {
          granted.addAndGet(-STEP_BYTES);
          return false;
        }
        bytes += STEP_BYTES;
      }
      return true;
    }

    /** The client took its replies, or has gone. */
    public void release() {
      if (bytes > 0) {
        granted.addAndGet(-bytes);
        bytes = 0;
      }
    }
  }
}
