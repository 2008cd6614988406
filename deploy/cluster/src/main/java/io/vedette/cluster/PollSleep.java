package io.vedette.cluster;

/** Sleeps between two polls of other processes. */
public final class PollSleep {
  private PollSleep() {}

  public static void ms(long ms) {
    try {
      Thread.sleep(ms);
    } catch (InterruptedException e) {
      throw ClusterException.interrupted(e);
    }
  }
}
