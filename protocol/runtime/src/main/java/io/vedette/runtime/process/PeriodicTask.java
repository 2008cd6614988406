package io.vedette.runtime.process;

import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wraps a recurring task so that a failure aborts only the current run, and logs failures at most
 * once a minute. Without it, a scheduler or thread would silently stop running the task after its
 * first exception.
 */
public final class PeriodicTask implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  /** Work that fails at each turn shall not fill the log. */
  private static final long AGAIN_NS = TimeUnit.MINUTES.toNanos(1);

  private final String name;
  private final Runnable work;
  private boolean isLogged;
  private long loggedNs;

  /**
   * @param name of the work, for the log
   */
  public PeriodicTask(String name, Runnable work) {
    this.name = name;
    this.work = work;
  }

  /** Does the work once; never throws. By one thread at a time. */
  @Override
  public void run() {
    try {
      work.run();
    } catch (RuntimeException | Error e) {
      logFailure(e);
    }
  }

  private void logFailure(Throwable failure) {
    long nowNs = System.nanoTime();
    if (!isLogged || nowNs - loggedNs >= AGAIN_NS) {
      isLogged = true;
      loggedNs = nowNs;
      try {
        LOG.error("Background task '{}' failed; later runs are not affected", name, failure);
      } catch (RuntimeException | Error _) {
        // Without memory nothing can be said; the next turn comes all the same.
      }
    }
  }
}
