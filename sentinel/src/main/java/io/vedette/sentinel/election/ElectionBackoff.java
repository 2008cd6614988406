package io.vedette.sentinel.election;

/**
 * Spaces out elections that lead to nothing. Epochs since the last committed topology count as
 * tries, whoever stood in them, so that all sentinels wait alike. As soon as anything has changed
 * that could make the next one succeed, they count from there.
 */
final class ElectionBackoff {
  /** Tries that follow one another at once: votes are split, messages get lost. */
  private static final int FREE_TRIES = 3;

  private static final int FIRST_PAUSE_MS = 250;
  private static final int LONGEST_PAUSE_MS = 5_000;
  private static final int MAX_DOUBLINGS = 5;

  private Object circumstances = "";
  private long settledEpoch;
  private long epoch = -1;
  private long triedMs;

  /**
   * @param present the newest epoch heard of
   * @param committed the epoch of the committed topology
   * @param now what an election depends on; equal to the last one as long as nothing has changed
   */
  void watch(long present, long committed, Object now, long nowMs) {
    if (present != epoch) {
      epoch = present;
      triedMs = nowMs;
    }
    if (!now.equals(circumstances)) {
      circumstances = now;
      settledEpoch = present;
    }
    settledEpoch = Math.max(settledEpoch, committed);
  }

  boolean mayTry(long nowMs) {
    long paused = epoch - settledEpoch - FREE_TRIES;
    return paused < 0
        || nowMs - triedMs
            >= Math.min(LONGEST_PAUSE_MS, FIRST_PAUSE_MS << Math.min(paused, MAX_DOUBLINGS));
  }
}
