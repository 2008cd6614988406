package io.vedette.sentinel.monitor;

import io.vedette.protocol.topology.Shard;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks the leases that this sentinel has granted to masters. A grant is a promise not to help
 * replace the master before it expires. This is the sentinel's side of {@link
 * io.vedette.control.lease.Lease}.
 *
 * <p>A grant is timed from the receipt of the report whose timestamp it echoes, so it always
 * outlasts the master's own view of the lease.
 *
 * <p>Grants are not persisted. For one lease duration after a restart, the sentinel therefore
 * assumes that every master holds a grant, unless the master's process is known to be dead.
 */
public final class LeaseGrants {
  private record Master(String shard, String node, long incarnation) {
    static Master of(Shard shard) {
      return new Master(shard.name(), shard.master(), shard.masterIncarnation());
    }
  }

  /**
   * @param epoch the first epoch in which a reappointment ends the suspension
   */
  private record HoldOff(long epoch, long untilMs) {}

  /** Expired grants are not purged until the map has more entries than this. */
  private static final int FEW = 1_000;

  private int pruneThreshold = FEW;
  private final long startupUntilMs;
  private final Map<Master, Long> untilMs = new HashMap<>();
  private final Map<Master, HoldOff> expiringHoldOffs = new HashMap<>();

  public LeaseGrants(long nowMs, int leaseMs) {
    startupUntilMs = nowMs + leaseMs;
  }

  /** Records a grant that is being sent to the master of this shard. */
  public void recordGrant(Shard shard, long until, long nowMs) {
    untilMs.merge(Master.of(shard), until, Math::max);
    if (untilMs.size() > pruneThreshold) {
      untilMs.values().removeIf(end -> end <= nowMs);
      pruneThreshold = Math.max(FEW, 2 * untilMs.size());
    }
  }

  /**
   * Returns whether a grant to this shard's master blocks replacing it.
   *
   * @param dead whether this sentinel has verified that the master's process is dead
   */
  public boolean blocksFailover(Shard shard, boolean dead, long nowMs) {
    if (dead) {
      return false;
    }
    return hasUnknownGrants(nowMs)
        || nowMs < untilMs.getOrDefault(Master.of(shard), Long.MIN_VALUE);
  }

  /** Returns whether the grants of this sentinel's previous process may still be valid. */
  boolean hasUnknownGrants(long nowMs) {
    return nowMs < startupUntilMs;
  }

  /**
   * Suspends grants to this shard's master after a grant has blocked a proposal, so that the grant
   * expires. The suspension ends early if the master is reappointed. A successor gets grants
   * immediately.
   */
  public void suspendRenewal(Shard shard, long until, long nowMs) {
    expiringHoldOffs.values().removeIf(held -> held.untilMs <= nowMs);
    expiringHoldOffs.put(Master.of(shard), new HoldOff(shard.epoch() + 1, until));
  }

  /** Returns whether the shard's master may receive grants. */
  public boolean mayGrant(Shard shard, long nowMs) {
    HoldOff held = expiringHoldOffs.get(Master.of(shard));
    return held == null || nowMs >= held.untilMs || shard.epoch() >= held.epoch;
  }
}
