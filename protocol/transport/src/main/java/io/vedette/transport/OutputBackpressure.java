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
  /** The budget per client. */
  public static final long MAX_CLIENT_BYTES = 64L << 20;

  /** The total budget, further capped at an eighth of the maximum heap size. */
  public static final long MAX_BYTES = 256L << 20;

  private static final long STEP_BYTES = 1L << 20;
  private static final OutputBackpressure PROCESS =
      new OutputBackpressure(Math.min(MAX_BYTES, Runtime.getRuntime().maxMemory() / 8));

  private final long maxBytes;
  private final AtomicLong granted = new AtomicLong();

  OutputBackpressure(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  public static OutputBackpressure ofProcess() {
    return PROCESS;
  }

  /** Creates an empty share for a new connection. */
  public Share share() {
    return new Share();
  }

  /** One connection's share of the budget. */
  public final class Share {
    private long bytes;

    /** Tries to reserve budget for this much unread output; false calls for backpressure. */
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

    /** Returns the share to the budget when the client has read its replies or disconnected. */
    public void release() {
      if (bytes > 0) {
        granted.addAndGet(-bytes);
        bytes = 0;
      }
    }
  }
}
