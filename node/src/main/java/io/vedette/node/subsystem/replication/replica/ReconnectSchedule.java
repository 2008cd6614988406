package io.vedette.node.subsystem.replication.replica;

import io.vedette.runtime.retry.Backoff;

/** Decides when a replica next connects to its master. Times are monotonic milliseconds. */
final class ReconnectSchedule {
  /** The first retries are quick, because a new master may not know its role yet. */
  private static final int QUICK_TRIES = 40;

  private static final long QUICK_RETRY_MS = 50;

  /** A new master receives the topology at about the same time as its replicas. */
  private static final Backoff TO_NEW_MASTER = new Backoff(10, QUICK_RETRY_MS);

  static final long RETRY_MS = 1000;

  /** The connection attempts since the link was last up. */
  private int tries;

  private long retryAtMs;

  private boolean isMasterNew;

  void onNewMaster() {
    tries = 0;
    isMasterNew = true;
  }

  void onLinkUp() {
    tries = 0;
    isMasterNew = false;
  }

  /** Skips the quick retries, because each attempt makes the master produce a snapshot. */
  void onFullResyncFailed() {
    tries = Math.max(tries, QUICK_TRIES);
  }

  /** Schedules the attempt after a lost link, and returns its delay. */
  long scheduleNext(long nowMs) {
    tries++;
    long quickDelayMs = isMasterNew ? TO_NEW_MASTER.delayMs(tries) : QUICK_RETRY_MS;
    long delayMs = tries <= QUICK_TRIES ? quickDelayMs : RETRY_MS;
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
