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
   * @param against who gets no grants; empty while it is not known who the master is
   * @param epoch settles the matter once a topology of it is committed
   */
  private record HoldOff(Optional<Master> against, long epoch, long untilMs) {}

  /** So many masters are remembered though their promises have run out. */
  private static final int FEW = 1_000;

  private int tidyAbove = FEW;
  private final long startupUntilMs;
  private final Map<Master, Long> untilMs = new HashMap<>();
  private final Map<String, HoldOff> heldOff = new HashMap<>();
  private final Map<Master, HoldOff> lapsing = new HashMap<>();

  public LeaseGrants(long nowMs, int leaseMs) {
    startupUntilMs = nowMs + leaseMs;
  }

  /** A grant is being sent to the master of this shard. */
  public void recordGrant(Shard shard, long until, long nowMs) {
    untilMs.merge(Master.of(shard), until, Math::max);
    if (untilMs.size() > tidyAbove) {
      untilMs.values().removeIf(end -> end <= nowMs);
      tidyAbove = Math.max(FEW, 2 * untilMs.size());
    }
  }

  /**
   * Whether a promise to this shard's master stands against replacing it.
   *
   * @param dead this sentinel has verified that the master's process is gone
   */
  public boolean blocksFailover(Shard shard, boolean dead, long nowMs) {
    if (dead) {
      return false;
    }
    return nowMs < startupUntilMs || nowMs < untilMs.getOrDefault(Master.of(shard), Long.MIN_VALUE);
  }

  /**
   * After a vote against a master: no new grants to it, so that the leader of that epoch finds it
   * without a lease as long as it may act, or until a topology of that epoch or a later one settles
   * who is the master. That may be one whom an earlier leader had appointed.
   *
   * @param known the shard as far as it is known
   */
  public void suspendAfterVote(String name, Optional<Shard> known, long epoch, long until) {
    heldOff.put(name, new HoldOff(known.map(Master::of), epoch, until));
  }

  /**
   * After a proposal that a promise stood against: no new grants to this shard's master, so that
   * the promise runs out, or until it is appointed anew. Whoever comes in its place gets grants at
   * once.
   */
  public void suspendRenewal(Shard shard, long until, long nowMs) {
    lapsing.values().removeIf(held -> held.untilMs <= nowMs);
    Master master = Master.of(shard);
    lapsing.put(master, new HoldOff(Optional.of(master), shard.epoch() + 1, until));
  }

  /**
   * Whether the master of a shard may have grants.
   *
   * @param committedEpoch epoch of the committed topology, which the shard is of
   */
  public boolean mayGrant(Shard shard, long committedEpoch, long nowMs) {
    return mayGrant(heldOff.get(shard.name()), shard, committedEpoch, nowMs)
        && mayGrant(lapsing.get(Master.of(shard)), shard, committedEpoch, nowMs);
  }

  private static boolean mayGrant(HoldOff held, Shard shard, long committedEpoch, long nowMs) {
    if (held == null || nowMs >= held.untilMs || shard.epoch() >= held.epoch) {
      return true;
    }
    boolean replaced = held.against.isPresent() && !held.against.get().equals(Master.of(shard));
    return replaced && committedEpoch >= held.epoch;
  }
}
