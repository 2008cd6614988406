package io.vedette.node.subsystem.replication.replica;

/** Decides when a replica next connects to its master. Times are monotonic milliseconds. */
final class ReconnectSchedule {
  /** The first retries are quick, because a new master may not know its role yet. */
  private static final int QUICK_TRIES = 40;

  private static final long QUICK_RETRY_MS = 50;
  static final long RETRY_MS = 1000;

  /** The connection attempts since the link was last up. */
  private int tries;

  private long retryAtMs;

  void reset() {
    tries = 0;
  }

  /** Skips the quick retries, because each attempt makes the master produce a snapshot. */
  void onFullResyncFailed() {
    tries = Math.max(tries, QUICK_TRIES);
  }

  /** Schedules the attempt after a lost link, and returns its delay. */
  long scheduleNext(long nowMs) {
    long delayMs = tries++ < QUICK_TRIES ? QUICK_RETRY_MS : RETRY_MS;
    scheduleAt(nowMs + delayMs);
    return delayMs;
  }

  void scheduleAt(long atMs) {
    retryAtMs = atMs;
  }

  boolean isDue(long nowMs) {
    return nowMs >= retryAtMs;
  }
}
