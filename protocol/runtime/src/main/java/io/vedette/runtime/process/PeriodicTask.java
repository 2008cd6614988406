package io.vedette.runtime.process;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wraps a recurring task so that a failure aborts only the current run, and logs failures at most
 * once a minute. Without it, a scheduler or thread would silently stop running the task after its
 * first exception.
 */
public final class PeriodicTask implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private final String name;
  private final Runnable work;
  private final LogRateLimiter logLimiter = LogRateLimiter.oncePerMinute();

  /**
   * @param name the task's name in log messages
   */
  public PeriodicTask(String name, Runnable work) {
    this.name = name;
    this.work = work;
  }

  /** Runs the task once and never throws. Calls must not overlap. */
  @Override
  public void run() {
    try {
      work.run();
    } catch (RuntimeException | Error e) {
      logFailure(e);
    }
  }

  private void logFailure(Throwable failure) {
    try {
      logLimiter
          .filter("Background task '" + name + "' failed; later runs are not affected")
          .ifPresent(line -> LOG.error(line, failure));
    } catch (RuntimeException | Error _) {
      // Logging can fail when memory is exhausted. The next run must still happen.
    }
  }
}
