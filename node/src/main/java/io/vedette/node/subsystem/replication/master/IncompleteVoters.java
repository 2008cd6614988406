package io.vedette.node.subsystem.replication.master;

import io.vedette.node.subsystem.replication.common.ReplicationState;
import io.vedette.protocol.confirm.ConfirmPolicy;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/**
 * Decides on a master whether the voters that are creating their AOF count for {@code
 * confirm-writes}. Such a voter has the writes only in memory, so it normally does not count, and
 * the sentinels exclude it when writes need it. It counts if that exclusion is impossible or late,
 * because creating an AOF can take minutes. Under {@code appendfsync always}, it counts only if the
 * database had no AOF before. Confined to the shard's thread.
 */
public final class IncompleteVoters {
  /** How long a write waits for a small AOF or a slow replica before anything else is tried. */
  private static final long GRACE_MS = 250;

  /** Longer than the sentinels take to exclude a disconnected voter together with this one. */
  private static final long MAX_EXCLUSION_MS = 5_000;

  private static final long MAX_TICK_MS = 200;

  /** The oldest write of one policy that only an incomplete voter could confirm. */
  private static final class Stall {
    static final long NONE = -1;

    final ConfirmPolicy policy;
    long offset = NONE;
    long waitedMs;

    Stall(ConfirmPolicy policy) {
      this.policy = policy;
    }
  }

  private final ReplicationState state;
  private final ConnectedReplicas replicas;
  private final ReplicaQuorum quorum;

  /** Indexed by the ordinal of their policy. */
  private final Stall[] stalls =
      Arrays.stream(ConfirmPolicy.values()).map(Stall::new).toArray(Stall[]::new);

  private IntSupplier minVoters = () -> 0;
  private BooleanSupplier areSentinelsAbsent = () -> false;
  private long tickedMs;
  private boolean wantsAcks;

  IncompleteVoters(ReplicationState state, ConnectedReplicas replicas, ReplicaQuorum quorum) {
    this.state = state;
    this.replicas = replicas;
    this.quorum = quorum;
  }

  /**
   * Sets what can prevent an exclusion.
   *
   * @param minVoters the smallest allowed number of voters; 0 if no voter may be excluded
   */
  public void limitExclusion(IntSupplier minVoters, BooleanSupplier areSentinelsAbsent) {
    this.minVoters = minVoters;
    this.areSentinelsAbsent = areSentinelsAbsent;
  }

  /** Returns whether the policy must be met by the voters whose AOF is complete. */
  boolean areIgnored(ConfirmPolicy policy) {
    return mayAffect(policy) && !mustCount(policy);
  }

  /** Returns whether writes under this policy are confirmed by an incomplete voter's memory. */
  public boolean areCounted(ConfirmPolicy policy) {
    boolean isMasterAlone = policy == ConfirmPolicy.IN_SYNC && quorum.size() == 1;
    return isMasterAlone
        ? state.disk().isCreatingUnderWrites()
        : mayAffect(policy) && mustCount(policy);
  }

  private boolean mayAffect(ConfirmPolicy policy) {
    return state.disk().isEnabled()
        && (state.disk().isCreatingUnderWrites() || replicas.offsets().hasIncompleteAof())
        && quorum.isKnown()
        && !policy.wantsDisk()
        && quorum.minReplicas(policy) > 0;
  }

  private boolean mustCount(ConfirmPolicy policy) {
    if (policy.countsCopies()
        && state.disk().acknowledgesOnlyFsynced()
        && !replicas.offsets().hasJointAofCreation()) {
      return false;
    }
    long waitedMs = stalls[policy.ordinal()].waitedMs;
    return mayExclude(policy)
        ? waitedMs >= MAX_EXCLUSION_MS
        : waitedMs >= GRACE_MS || !quorum.hasEnoughFiles(policy, tickedMs);
  }

  /** An exclusion needs the master's complete AOF, because that then replaces the replicas. */
  private boolean mayExclude(ConfirmPolicy policy) {
    int minimum = minVoters.getAsInt();
    return policy == ConfirmPolicy.IN_SYNC
        && minimum > 0
        && !state.disk().isCreatingUnderWrites()
        && !areSentinelsAbsent.getAsBoolean()
        && !replicas.offsets().hasJointAofCreation()
        && 1 + quorum.replicasWithFiles(tickedMs) >= minimum
        // A replica that still responds, but lacks the waiting write, cannot remain a voter either.
        && quorum.offsetInFilesOf(minimum - 1) >= stalls[policy.ordinal()].offset;
  }

  /**
   * Returns the nodes whose replicas the sentinels should exclude, because writes wait for them.
   */
  public List<String> blockingNodes() {
    if (stalls[ConfirmPolicy.IN_SYNC.ordinal()].waitedMs < GRACE_MS
        || !mayExclude(ConfirmPolicy.IN_SYNC)) {
      return List.of();
    }
    return replicas.attached().stream()
        .filter(ReplicaProgress::hasIncompleteAof)
        .map(ReplicaProgress::node)
        .toList();
  }

  /** Called after each acknowledgment of this replica. */
  public void onAck(ReplicaProgress replica) {
    if (replica.hasIncompleteAof() && state.disk().isCreatingUnderWrites()) {
      replica.markJointAofCreation();
    }
  }

  /** Called at each tick while a write up to this offset is not confirmed. */
  void onUnconfirmed(ConfirmPolicy policy, long offset) {
    if (areIgnored(policy)
        && quorum.offsetInFiles(policy) < offset
        && quorum.heldOffset(policy) >= offset) {
      Stall stall = stalls[policy.ordinal()];
      stall.offset = stall.offset == Stall.NONE ? offset : stall.offset;
      wantsAcks = true;
    }
  }

  /** Times the waiting writes in ticks, so that a pause of this process does not count. */
  public void tick(long nowMs) {
    long passedMs = Math.clamp(nowMs - tickedMs, 0, MAX_TICK_MS);
    tickedMs = nowMs;
    for (Stall stall : stalls) {
      if (stall.offset != Stall.NONE
          && mayAffect(stall.policy)
          && !state.isReplica()
          && quorum.offsetInFiles(stall.policy) < stall.offset) {
        stall.waitedMs += passedMs;
        if (mustCount(stall.policy)) {
          // The files must also catch up on the writes that have been confirmed meanwhile.
          stall.offset = Math.max(stall.offset, quorum.heldOffset(stall.policy));
        }
      } else {
        stall.offset = Stall.NONE;
        stall.waitedMs = 0;
      }
    }
    if (wantsAcks && !state.isReplica()) {
      // Without a request, a replica reports its complete AOF up to a second later.
      replicas.requestAcks();
    }
    wantsAcks = false;
  }
}
