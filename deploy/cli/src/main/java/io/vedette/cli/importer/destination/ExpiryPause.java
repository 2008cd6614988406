package io.vedette.cli.importer.destination;

import io.vedette.cli.importer.connection.ImportEndpoint;
import io.vedette.cli.importer.connection.ReconnectingClient;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PollSleep;
import io.vedette.runtime.MonotonicClock;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Suspends key expiration on the target while it lags behind the source. Otherwise a lock that was
 * renewed on the source could expire on the target before the renewal arrives.
 *
 * <p>The pause times out unless it is renewed, so an interrupted import does not leave it active.
 */
public final class ExpiryPause implements AutoCloseable {
  private static final int PAUSE_SECONDS = 30;
  private static final int RENEW_INTERVAL_MS = 5_000;
  private static final int POLL_MS = 100;
  private static final int RETRY_TIMEOUT_MS = 2_000;

  private final ReconnectingClient target;
  private boolean isPaused;
  private boolean isClosed;
  private boolean hasOverride;
  private long renewedMs;

  public ExpiryPause(ImportEndpoint target) {
    this.target = new ReconnectingClient(target, RETRY_TIMEOUT_MS);
  }

  /**
   * Begins the pause, and from then on keeps it active whenever the target lags.
   *
   * @return false if the target refuses: Redis lacks the directive, and a user may lack permission
   */
  public synchronized boolean start(BooleanSupplier isLagging) {
    if (!renew()) {
      return false;
    }
    Thread.startVirtualThread(() -> {
      while (update(isLagging.getAsBoolean())) {
        PollSleep.ms(POLL_MS);
      }
    });
    return true;
  }

  /** Returns false once the pause is closed. */
  private synchronized boolean update(boolean isLagging) {
    try {
      if (isLagging && !isClosed) {
        if (!isPaused || MonotonicClock.nowMs() - renewedMs >= RENEW_INTERVAL_MS) {
          renew();
        }
      } else if (isPaused) {
        pauseUntil(0);
        isPaused = false;
      }
      if (isClosed && hasOverride) {
        hasOverride = false;
        // A cluster would keep the value as a database-wide setting. Other targets reject the
        // command.
        target.call("CONFIG", "UNSET", "keep-expired-until");
      }
    } catch (ClusterException _) {
      // The target is unreachable. The next update tries again, or the pause times out.
    }
    return !isClosed;
  }

  private boolean renew() {
    // The target's clock may differ from this machine's.
    List<Reply> time = target.call("TIME").items();
    renewedMs = MonotonicClock.nowMs();
    boolean isAccepted =
        !time.isEmpty() && pauseUntil(Long.parseLong(time.getFirst().text()) + PAUSE_SECONDS);
    isPaused |= isAccepted;
    hasOverride |= isAccepted;
    return isAccepted;
  }

  private boolean pauseUntil(long unixSeconds) {
    return target.call("CONFIG", "SET", "keep-expired-until", Long.toString(unixSeconds)).is("OK");
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    update(false);
    target.close();
  }
}
