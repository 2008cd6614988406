package io.vedette.backup.archive;

/** How promptly an {@link Archiver} records cuts. Thread-safe. */
public final class ArchivePace {
  /** Who waits for the archive. */
  public enum Demand {
    /** Only restores read it, so an idle database needs few cuts and uploads. */
    RESTORE,
    /** A standby needs regular cuts to know its lag, and heartbeats for its replication links. */
    STANDBY,
    /** Writes are refused until the next cut is stored. */
    SWITCHOVER
  }

  private static final long SWITCHOVER_INTERVAL_MS = 40;

  private volatile Demand demand = Demand.RESTORE;

  public synchronized void set(Demand next) {
    demand = next;
    notifyAll();
  }

  /** Whether a cut that differs only by heartbeats may be skipped, and its upload postponed. */
  boolean maySkipIdleCuts() {
    return demand == Demand.RESTORE;
  }

  boolean isSwitchingOver() {
    return demand == Demand.SWITCHOVER;
  }

  /** Sleeps for this long, or only briefly once a switchover has begun. */
  synchronized void sleep(long durationMs) throws InterruptedException {
    long startNs = System.nanoTime();
    while (true) {
      long limitMs =
          demand == Demand.SWITCHOVER ? Math.min(durationMs, SWITCHOVER_INTERVAL_MS) : durationMs;
      long leftMs = limitMs - (System.nanoTime() - startNs) / 1_000_000;
      if (leftMs <= 0) {
        break;
      }
      wait(leftMs);
    }
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
  }
}
