package io.vedette.sentinel.election;

import io.vedette.runtime.retry.Backoff;

/**
 * Applies exponential backoff to elections that commit nothing.
 *
 * <p>Every epoch since the last committed topology counts as an attempt, whichever sentinel started
 * it, so all sentinels wait equally long. The count restarts when anything changes that could let
 * the next election succeed.
 */
final class ElectionBackoff {
  /** The attempts allowed without backoff, because split votes and lost messages are normal. */
  private static final int FREE_TRIES = 3;

  private static final Backoff BACKOFF = new Backoff(250, 5_000);

  private Object electionConditions = "";
  private long settledEpoch;
  private long epoch = -1;
  private long triedMs;

  /**
   * @param present the highest epoch seen
   * @param committed the epoch of the committed topology
   * @param newElectionConditions the conditions that affect an election; a change resets the
   *     backoff
   */
  void watch(long present, long committed, Object newElectionConditions, long nowMs) {
    if (present != epoch) {
      epoch = present;
      triedMs = nowMs;
    }
    if (!newElectionConditions.equals(electionConditions)) {
      electionConditions = newElectionConditions;
      settledEpoch = present;
    }
    settledEpoch = Math.max(settledEpoch, committed);
  }

  boolean mayTry(long nowMs) {
    long failures = epoch - settledEpoch - FREE_TRIES + 1;
    return failures < 1 || nowMs - triedMs >= BACKOFF.delayMs(failures);
  }
}
