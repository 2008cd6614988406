package io.vedette.node.subsystem.replication.replica;

/** Decides when a replica next connects to its master. Times are monotonic milliseconds. */
final class ReconnectSchedule {
  /** The first retries are quick, because a new master may not know its role yet. */
  private static final int QUICK_TRIES = 40;

  private static final long QUICK_RETRY_MS = 50;

  /** A new master receives the topology at about the same time as its replicas. */
  private static final long NEW_MASTER_RETRY_MS = 10;

  static final long RETRY_MS = 1000;

  /** The connection attempts since the link was last up. */
  private int tries;

  private long retryAtMs;

  private long quickDelayMs = QUICK_RETRY_MS;

  void onNewMaster() {
    tries = 0;
    quickDelayMs = NEW_MASTER_RETRY_MS;
  }

  void onLinkUp() {
    tries = 0;
    quickDelayMs = QUICK_RETRY_MS;
  }

  /** Skips the quick retries, because each attempt makes the master produce a snapshot. */
  void onFullResyncFailed() {
    tries = Math.max(tries, QUICK_TRIES);
  }

  /** Schedules the attempt after a lost link, and returns its delay. */
  long scheduleNext(long nowMs) {
    long delayMs = tries++ < QUICK_TRIES ? quickDelayMs : RETRY_MS;
    quickDelayMs = Math.min(2 * quickDelayMs, QUICK_RETRY_MS);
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
