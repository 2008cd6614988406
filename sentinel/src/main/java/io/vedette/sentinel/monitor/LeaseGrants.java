package io.vedette.sentinel.monitor;

import io.vedette.protocol.topology.Shard;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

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
   * @param against the master that gets no grants; empty while the master is unknown
   * @param epoch the epoch whose committed topology ends the suspension
   */
  private record HoldOff(Optional<Master> against, long epoch, long untilMs) {}

  /** Expired grants are not purged until the map has more entries than this. */
  private static final int FEW = 1_000;

  /** How long a report of a fence keeps grants suspended. It spans several health checks. */
  private static final int FENCE_HOLD_OFF_MS = 2_000;

  private int pruneThreshold = FEW;
  private final long startupUntilMs;
  private final Map<Master, Long> untilMs = new HashMap<>();
  private final Map<String, HoldOff> heldOff = new HashMap<>();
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
    return nowMs < startupUntilMs || nowMs < untilMs.getOrDefault(Master.of(shard), Long.MIN_VALUE);
  }

  /**
   * Suspends grants to a master after a vote to replace it, so that it has no lease for as long as
   * the leader of that epoch may act. The suspension ends early when a topology of that or a later
   * epoch settles who the master is. That master may have been appointed by an earlier leader.
   *
   * @param known the shard, if this sentinel knows it
   */
  public void suspendAfterVote(String name, Optional<Shard> known, long epoch, long until) {
    heldOff.put(name, new HoldOff(known.map(Master::of), epoch, until));
  }

  /**
   * Extends the suspension after a vote while a copy is still fenced. A later leader may complete
   * that failover. Meanwhile, a replica that has restarted, and so forgotten its fence, could
   * confirm writes that the selected copy lacks. The reappointment that lifts the fence also ends
   * the suspension.
   */
  void onCopyEpoch(Shard shard, long promisedEpoch, long nowMs) {
    if (promisedEpoch > shard.epoch()
        && heldOff.get(shard.name()) instanceof HoldOff held
        && promisedEpoch <= held.epoch) {
      heldOff.put(
          shard.name(),
          new HoldOff(held.against, held.epoch, Math.max(held.untilMs, nowMs + FENCE_HOLD_OFF_MS)));
    }
  }

  /**
   * Suspends grants to this shard's master after a grant has blocked a proposal, so that the grant
   * expires. The suspension ends early if the master is reappointed. A successor gets grants
   * immediately.
   */
  public void suspendRenewal(Shard shard, long until, long nowMs) {
    expiringHoldOffs.values().removeIf(held -> held.untilMs <= nowMs);
    Master master = Master.of(shard);
    expiringHoldOffs.put(master, new HoldOff(Optional.of(master), shard.epoch() + 1, until));
  }

  /**
   * Returns whether the shard's master may receive grants.
   *
   * @param committedEpoch the epoch of the committed topology that contains {@code shard}
   */
  public boolean mayGrant(Shard shard, long committedEpoch, long nowMs) {
    return mayGrant(heldOff.get(shard.name()), shard, committedEpoch, nowMs)
        && mayGrant(expiringHoldOffs.get(Master.of(shard)), shard, committedEpoch, nowMs);
  }

  private static boolean mayGrant(HoldOff held, Shard shard, long committedEpoch, long nowMs) {
    if (held == null || nowMs >= held.untilMs || shard.epoch() >= held.epoch) {
      return true;
    }
    boolean replaced = held.against.isPresent() && !held.against.get().equals(Master.of(shard));
    return replaced && committedEpoch >= held.epoch;
  }
}
