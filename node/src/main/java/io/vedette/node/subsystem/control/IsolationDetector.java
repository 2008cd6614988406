package io.vedette.node.subsystem.control;

import io.vedette.control.message.CopyCondition;

/**
 * Detects that a master is cut off from its replicas and is of no use to clients, although
 * sentinels may still reach it. A master that acknowledges writes alone is serving, and replacing
 * it would lose those writes. Time is counted in ticks, so that a pause of the process is not taken
 * for silence. Confined to the shard's thread.
 */
final class IsolationDetector {
  /**
   * A replica that has not acknowledged for this long is out of contact. Replicas acknowledge once
   * a second, even without writes.
   */
  static final long MAX_ACK_AGE_MS = 2_000;

  private static final long ISOLATED_MS = 1_000;

  /**
   * Writes within this time after losing the replicas do not count as unreplicated, because any
   * failover loses the writes that were in flight when the connections failed.
   */
  private static final long GRACE_MS = 300;

  private static final long MAX_TICK_MS = 200;

  private long tickedMs;
  private long silentMs;
  private long seenWrites;
  private long unreplicatedOffset;
  private long soloOffset;

  /**
   * @param hasMajority whether a majority of the voters is in contact; true for a replica
   * @param majorityOffset the offset that a majority holds; unlimited for a replica
   */
  void onReplicas(boolean hasMajority, long majorityOffset, long nowMs) {
    silentMs = hasMajority ? 0 : silentMs + Math.clamp(nowMs - tickedMs, 0, MAX_TICK_MS);
    tickedMs = nowMs;
    unreplicatedOffset = majorityOffset >= unreplicatedOffset ? 0 : unreplicatedOffset;
    soloOffset = majorityOffset >= soloOffset ? 0 : soloOffset;
  }

  /**
   * @param writes a counter that changes with each write of a client
   * @param waitsForReplicas whether those writes need a replica's confirmation
   */
  void onWrites(long writes, long writtenOffset, boolean waitsForReplicas) {
    if (writes != seenWrites && !waitsForReplicas) {
      unreplicatedOffset = silentMs > GRACE_MS ? writtenOffset : unreplicatedOffset;
      soloOffset = silentMs >= ISOLATED_MS ? writtenOffset : soloOffset;
    }
    seenWrites = writes;
  }

  boolean isIsolated() {
    return silentMs >= ISOLATED_MS && unreplicatedOffset == 0;
  }

  boolean hasMajority() {
    return silentMs == 0;
  }

  /** See {@link CopyCondition#soloOffset}. */
  long soloOffset() {
    return soloOffset;
  }
}
