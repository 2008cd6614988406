package io.vedette.node.subsystem.replication.master;

import io.vedette.node.engine.reply.Durability;
import io.vedette.node.engine.wait.Quorum;
import io.vedette.node.subsystem.replication.common.PersistenceReport;
import io.vedette.node.subsystem.replication.common.ReplicationState;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.topology.Voters;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides on a master whether enough replicas have reached an offset or meet another condition.
 * Write confirmation, cross-shard commits and slot migrations all use it, so they count the same
 * {@link Voters} as elections do. Copies that are not voters yet (learners) and replicas outside
 * the cluster do not count. Confined to the shard's thread.
 */
public final class ReplicaQuorum implements Quorum {
  /**
   * Under {@code in-sync}, a connected replica counts as missing after this silence. Replicas
   * acknowledge once a second, even without writes.
   */
  private static final long MAX_SILENCE_MS = 2_000;

  /**
   * One set of voters.
   *
   * @param size the number of voters, including the master; 0 outside a cluster
   * @param isCompleteVoter like {@code isVoter}, without the replicas that are creating their AOF
   */
  private record Group(
      int size, Predicate<ReplicaProgress> isVoter, Predicate<ReplicaProgress> isCompleteVoter) {
    Group(int size, Predicate<ReplicaProgress> isVoter) {
      this(size, isVoter, isVoter.and(replica -> !replica.hasIncompleteAof()));
    }

    /**
     * Creates the group of these nodes. If the master is the only voter, any replica counts for the
     * policy {@code replica}.
     */
    static Group of(Set<String> nodes) {
      return new Group(
          nodes.size(), replica -> nodes.size() == 1 || nodes.contains(replica.node()));
    }
  }

  private final ReplicationState state;
  private final ConnectedReplicas replicas;
  private final AckGate gate;
  private final IncompleteVoters incompleteVoters;
  private Group current = new Group(0, _ -> true);

  /** The voters after the change in progress; the same as {@link #current} if there is none. */
  private Group next = current;

  /** The voters plus the copies that are out of sync; the same as {@link #current} if none is. */
  private Group members = current;

  private boolean wasAwaited;
  private boolean wasNeeded;

  public ReplicaQuorum(ReplicationState state, ConnectedReplicas replicas, AckGate gate) {
    this.state = state;
    this.replicas = replicas;
    this.gate = gate;
    this.incompleteVoters = new IncompleteVoters(state, replicas, this);
  }

  public IncompleteVoters incompleteVoters() {
    return incompleteVoters;
  }

  /** Sets the voters to count. */
  public void follow(Voters voters) {
    current = Group.of(voters.nodes());
    next = voters.isChanging() ? Group.of(voters.next()) : current;
    members = voters.outOfSync().isEmpty() ? current : Group.of(voters.members());
  }

  /**
   * Returns whether the policy waits for the master's own fsync. Under {@code in-sync}, the disk
   * replaces the missing replicas, so that a crash of the master does not lose the write. This
   * applies as soon as a pending change of voters would leave the master as the only voter, because
   * the sentinels can finish that change at any time. Writes do not wait for the creation of an
   * AOF.
   */
  @Override
  public boolean needsOwnDisk(ConfirmPolicy policy) {
    return policy.wantsDisk()
        || policy == ConfirmPolicy.IN_SYNC
            && (current.size == 1 || next.size == 1)
            && state.disk().isEnabled()
            && !state.disk().isCreatingUnderWrites();
  }

  private Group widest(ConfirmPolicy policy) {
    return policy.countsAllMembers() ? members : current;
  }

  @Override
  public void markAwaited() {
    wasAwaited = true;
  }

  /** Returns whether {@link #markAwaited} has been called since the copy started. */
  public boolean wasAwaited() {
    return wasAwaited;
  }

  @Override
  public void markNeeded() {
    wasNeeded = true;
  }

  /** Returns whether {@link #markNeeded} has been called since the last call of this method. */
  public boolean takeNeeded() {
    boolean taken = wasNeeded;
    wasNeeded = false;
    return taken;
  }

  @Override
  public boolean isKnown() {
    return current.size > 0;
  }

  @Override
  public int size() {
    return current.size;
  }

  @Override
  public int minReplicas(ConfirmPolicy policy) {
    return policy.replicas(Math.max(widest(policy).size, next.size));
  }

  /**
   * Returns the offset up to which the replicas meet the policy: -1 if too few follow, and {@link
   * Long#MAX_VALUE} if it needs none.
   */
  public long heldOffset(ConfirmPolicy policy) {
    long offset = heldOffset(current, policy);
    offset = next == current ? offset : Math.min(offset, heldOffset(next, policy));
    return widest(policy) == current ? offset : Math.min(offset, heldOffset(members, policy));
  }

  private long heldOffset(Group group, ConfirmPolicy policy) {
    return heldOffset(group, policy.replicas(group.size), policy.wantsDisk());
  }

  private long heldOffset(Group group, int needed, boolean onDisk) {
    return needed == 0
        ? Long.MAX_VALUE
        : replicas.offsets().offsetHeldBy(needed, onDisk, group.isVoter);
  }

  @Override
  public long confirmedOffset(ConfirmPolicy policy) {
    long local = needsOwnDisk(policy) ? state.disk().durableOffset() : state.storedOffset();
    long held = incompleteVoters.areIgnored(policy) ? offsetInFiles(policy) : heldOffset(policy);
    return gate.tryPass() ? Math.min(local, held) : Durability.NOTHING;
  }

  /** Like {@link #heldOffset(ConfirmPolicy)}, without the copies that are creating their AOF. */
  long offsetInFiles(ConfirmPolicy policy) {
    return Math.min(
        offsetInFiles(widest(policy), policy),
        Math.min(offsetInFiles(current, policy), offsetInFiles(next, policy)));
  }

  private long offsetInFiles(Group group, ConfirmPolicy policy) {
    int needed = neededFiles(group, policy);
    return needed == 0
        ? Long.MAX_VALUE
        : replicas.offsets().offsetHeldBy(needed, false, group.isCompleteVoter);
  }

  /** Returns the offset that this many voting replicas have in their files. */
  long offsetInFilesOf(int count) {
    return count == 0
        ? Long.MAX_VALUE
        : replicas.offsets().offsetHeldBy(count, false, current.isCompleteVoter);
  }

  /** One more replica replaces a master that is creating its AOF. */
  private int neededFiles(Group group, ConfirmPolicy policy) {
    return policy.replicas(group.size) + (state.disk().isCreatingUnderWrites() ? 1 : 0);
  }

  /** Returns whether enough replicas respond for {@link #offsetInFiles} to advance. */
  boolean hasEnoughFiles(ConfirmPolicy policy, long nowMs) {
    return hasEnoughFiles(widest(policy), policy, nowMs)
        && hasEnoughFiles(current, policy, nowMs)
        && hasEnoughFiles(next, policy, nowMs);
  }

  private boolean hasEnoughFiles(Group group, ConfirmPolicy policy, long nowMs) {
    return replicasWithFiles(group, nowMs) >= neededFiles(group, policy);
  }

  /** Returns the number of voting replicas that respond and are not creating their AOF. */
  int replicasWithFiles(long nowMs) {
    return replicasWithFiles(current, nowMs);
  }

  private int replicasWithFiles(Group group, long nowMs) {
    return replicas.offsets().countGood(group.isCompleteVoter, MAX_SILENCE_MS, nowMs);
  }

  /**
   * Returns the offset that any majority holds; -1 if too few replicas follow. If the master keeps
   * an append-only file, that is a majority of disks, with or without the master's own.
   */
  long majorityDurableOffset() {
    if (!state.disk().isEnabled()) {
      return heldOffset(ConfirmPolicy.IN_SYNC);
    }
    long ownOffset = state.disk().durableOffset();
    long offset = fsyncedByMajority(current, ownOffset);
    return next == current ? offset : Math.min(offset, fsyncedByMajority(next, ownOffset));
  }

  private long fsyncedByMajority(Group group, long ownOffset) {
    long withMaster = Math.min(ownOffset, heldOffset(group, group.size / 2, true));
    return group.size <= 1
        ? withMaster
        : Math.max(withMaster, heldOffset(group, group.size / 2 + 1, true));
  }

  /** Returns whether the replicas that pass the test are enough for the policy. */
  boolean isMet(ConfirmPolicy policy, Predicate<ReplicaProgress> test) {
    return isMet(current, policy, test)
        && (next == current || isMet(next, policy, test))
        && (widest(policy) == current || isMet(members, policy, test));
  }

  /**
   * Returns whether the master and the replicas that pass the test are a majority of the voters.
   */
  public boolean isMajority(Predicate<ReplicaProgress> test) {
    return isMet(ConfirmPolicy.IN_SYNC, test);
  }

  /** Like {@link #isMajority}, but disregards the voters that are being removed. */
  boolean isNextMajority(Predicate<ReplicaProgress> test) {
    return isMet(next, ConfirmPolicy.IN_SYNC, test);
  }

  private boolean isMet(Group group, ConfirmPolicy policy, Predicate<ReplicaProgress> test) {
    int passed = 0;
    for (ReplicaProgress replica : replicas.attached()) {
      passed += group.isVoter.test(replica) && test.test(replica) ? 1 : 0;
    }
    return passed >= policy.replicas(group.size);
  }

  @Override
  public int connectedReplicas() {
    return replicas.attached().size();
  }

  @Override
  public boolean hasEnoughReplicas(ConfirmPolicy policy, long nowMs) {
    long maxLagMs =
        policy == ConfirmPolicy.IN_SYNC ? MAX_SILENCE_MS : state.settings().minReplicasMaxLagMs;
    return isMet(policy, replica -> replica.isGood(maxLagMs, nowMs));
  }

  @Override
  public boolean hasEnoughDisks(ConfirmPolicy policy) {
    return isMet(
        policy, replica -> replica.persistence().filter(PersistenceReport::isFailing).isEmpty());
  }

  @Override
  public boolean isMajorityOnline() {
    return isMajority(ReplicaQuorum::isOnline);
  }

  @Override
  public boolean canMajorityFsync() {
    return !state.disk().isEnabled()
        || state.disk().durableOffset() >= 0 && isMajority(ReplicaQuorum::hasFile);
  }

  private static boolean isOnline(ReplicaProgress replica) {
    return replica.state() == ReplicaProgress.State.ONLINE;
  }

  private static boolean hasFile(ReplicaProgress replica) {
    return isOnline(replica) && (replica.fsyncedOffset() >= 0 || !replica.hasAcknowledged());
  }
}
