package io.vedette.node.subsystem.control.role;

import io.vedette.control.lease.HeartbeatResponder;
import io.vedette.control.lease.Lease;
import io.vedette.control.lease.ReplicaLease;
import io.vedette.control.message.CopyRole;
import io.vedette.control.message.Fence;
import io.vedette.control.message.FenceAck;
import io.vedette.control.message.HealthCheck;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.LeaseGrant;
import io.vedette.control.message.LeaseRequest;
import io.vedette.control.message.ReplicationProgress;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.subsystem.aof.FsyncPromise.Standing;
import io.vedette.node.subsystem.control.role.AssignedRole.Master;
import io.vedette.node.subsystem.control.role.AssignedRole.Replica;
import io.vedette.node.subsystem.control.role.AssignedRole.Unassigned;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.Refusals;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.protocol.topology.Voters;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;

/**
 * State machine for a shard copy's role in a cluster. The copy takes the role that the topology
 * assigns, obeys the highest epoch it has seen, acknowledges writes only while it holds a lease,
 * and reports to the sentinels how much data it has.
 *
 * <table>
 *   <caption>Transitions</caption>
 *   <tr><th>State</th><th>Event</th><th>New state</th></tr>
 *   <tr><td>any</td><td>topology appoints this process</td><td>MASTER, leased once granted</td></tr>
 *   <tr><td>any</td><td>topology names another master</td><td>REPLICA of that master</td></tr>
 *   <tr><td>any</td><td>topology names an earlier process of this node</td><td>NONE</td></tr>
 *   <tr><td>MASTER</td><td>fence with a later epoch</td><td>MASTER that accepts no writes, and
 *       has no lease unless this is a handover</td></tr>
 *   <tr><td>REPLICA</td><td>fence with a later epoch</td><td>REPLICA, disconnected unless this
 *       is a handover</td></tr>
 * </table>
 *
 * <p>Topologies and fences with an epoch below the promised one are ignored. Does no I/O. Confined
 * to the shard's thread.
 */
public final class CopyRoleController {
  /** How long writes to a new master wait for its first lease before they are refused. */
  static final int FIRST_LEASE_MS = 1_000;

  private final Endpoint control;
  private final String shardName;
  private final String node;
  private final long incarnation;
  private final String runId;
  private final CopyReplication replication;
  private final Lease lease;
  private final ReplicaLease replicaLease;
  private final HeartbeatResponder responder;

  private final DataCompleteness data;
  private final FencedLink fencedLink;
  private final SiteGuard site = new SiteGuard();

  private AssignedRole role = AssignedRole.OUTSIDE;
  private long promisedEpoch;
  private TopologyVersion known = TopologyVersion.NONE;

  private boolean hasStandby;
  private boolean retired;
  private int priority = HealthReport.DEFAULT_PRIORITY;
  private boolean announced;

  private SlotSet slots;

  private KeyPlacement placement = KeyPlacement.DEFAULT;
  private Optional<Shard> knownShard = Optional.empty();

  /**
   * Creates a controller without a role.
   *
   * @param control the node's control address
   * @param incarnation the incarnation of the node's process
   * @param runId the copy's run ID, 40 hexadecimal digits
   * @param sentinels the number of sentinels
   * @param responder keeps the lease grants that the copy has not received itself
   */
  public CopyRoleController(
      Endpoint control,
      String shardName,
      String node,
      long incarnation,
      String runId,
      int sentinels,
      HeartbeatResponder responder,
      CopyReplication replication) {
    this.control = control;
    this.shardName = shardName;
    this.node = node;
    this.incarnation = incarnation;
    this.data = new DataCompleteness(incarnation);
    this.fencedLink = new FencedLink(node, incarnation, replication, data);
    this.runId = runId;
    this.replication = replication;
    this.lease = new Lease(sentinels);
    this.replicaLease = new ReplicaLease(control);
    this.responder = responder;
  }

  /** Returns the shard as the newest known topology describes it. */
  public Optional<Shard> shard() {
    return knownShard;
  }

  /** Returns how many replicas the newest known topology assigns to the shard. */
  public int replicaCount() {
    return knownShard.map(shard -> shard.copies().size() - 1).orElse(0);
  }

  public SiteGuard site() {
    return site;
  }

  public int sentinelMajority() {
    return lease.majority();
  }

  public String shardName() {
    return shardName;
  }

  /** Returns the shard's slots; null if it is the only shard or they are not known yet. */
  public SlotSet slots() {
    return slots;
  }

  public KeyPlacement placement() {
    return placement;
  }

  public CopyRole role() {
    return role.kind();
  }

  /** Whether the shard's master is on this node, even if an earlier process was appointed. */
  public boolean isAppointed(Shard shard) {
    return shard.master().equals(node);
  }

  /** Returns the epoch in which the shard's master was appointed; 0 before any appointment. */
  public long epoch() {
    return role.epoch();
  }

  /** Sets {@code replica-priority}. A replica with priority 0 is never promoted. */
  public void priority(int priority) {
    this.priority = priority;
  }

  /** Sets {@code replica-announced}: whether sentinels report this replica to clients. */
  public void announced(boolean announced) {
    this.announced = announced;
  }

  /**
   * Takes the role that a committed topology assigns to this copy.
   *
   * @return whether the role changed
   */
  public boolean onTopology(Topology topology, long nowMs) {
    if (retired || !topology.version().isNewerThan(known)) {
      return false;
    }
    known = topology.version();
    placement = topology.placement();
    hasStandby = topology.sentinels().hasStandby();
    lease.follow(topology.sentinels());
    site.follow(topology.site(), nowMs);
    knownShard = topology.shard(shardName);
    Shard shard = knownShard.orElse(null);
    slots = shard == null || topology.shards().size() == 1 ? null : shard.slots();

    if (shard != null && shard.copy(node).isEmpty()) {
      return leaveShard(topology, shard);
    }
    if (shard != null) {
      data.onRecorded(shard.voters().current().getOrDefault(node, Voters.NO_PROCESS));
    }
    if (shard == null || shard.epoch() < promisedEpoch) {
      return false;
    }
    CopyRole before = role();
    promisedEpoch = shard.epoch();
    if (shard.isMaster(node, incarnation)) {
      becomeMaster(shard, nowMs);
      replicaLease.appoint(LeaseRequest.Appointment.of(topology, shard), shard.replicas());
    } else if (shard.master().equals(node)) {
      becomeUnassigned(shard);
    } else {
      becomeReplica(shard.epoch(), shard.masterCopy().endpoint());
    }
    return role() != before;
  }

  /**
   * Handles this copy's removal from the shard. The promised epoch is reset to the shard's epoch,
   * so that the copy can follow the same master again if it is added back later.
   */
  private boolean leaveShard(Topology topology, Shard shard) {
    if (role.equals(AssignedRole.OUTSIDE)) {
      return false;
    }
    if (topology.version().epoch() >= promisedEpoch) {
      promisedEpoch = shard.epoch();
    }
    transitionTo(AssignedRole.OUTSIDE);
    data.onDiscarded();
    revokeLeases();
    // A copy that missed a failover may hold writes that the new master does not have.
    replication.discardData(replication.dataEpoch() < shard.epoch());
    return true;
  }

  /** Returns the master that the topology tells this copy to follow, if any. */
  public Optional<Endpoint> masterIn(Topology topology) {
    return topology
        .shard(shardName)
        .filter(shard -> !shard.master().equals(node) && shard.copy(node).isPresent())
        .map(shard -> shard.masterCopy().endpoint());
  }

  /** Drops the lease if the shard has another master, ahead of {@link #onTopology}. */
  public boolean tryResign(Shard shard) {
    if (retired
        || shard.epoch() <= epoch()
        || shard.epoch() < promisedEpoch
        || isAppointed(shard)) {
      return false;
    }
    revokeLeases();
    return true;
  }

  private void becomeMaster(Shard shard, long nowMs) {
    if (role instanceof Master && role.epoch() == shard.epoch()) {
      return;
    }
    transitionTo(new Master(shard.epoch(), nowMs + FIRST_LEASE_MS));
    data.onSynced(shard.epoch(), replication.appliedOffset());
    lease.appoint(shard.epoch());
    if (site.role().ownsStreams()) {
      replication.becomeMaster(shard.epoch());
    } else {
      replication.becomeRelay(shard.epoch());
    }
  }

  private void becomeUnassigned(Shard shard) {
    transitionTo(new Unassigned(shard.epoch()));
    revokeLeases();
    replication.cutLink();
  }

  private void becomeReplica(long epoch, Endpoint master) {
    if (role instanceof Replica replica
        && replica.epoch() == epoch
        && replica.master().equals(master)) {
      return;
    }
    transitionTo(new Replica(epoch, master, false));
    revokeLeases();
    replication.follow(master, epoch);
  }

  private void setCaughtUp(boolean isCaughtUp) {
    if (role instanceof Replica replica) {
      transitionTo(new Replica(replica.epoch(), replica.master(), isCaughtUp));
    }
  }

  private void revokeLeases() {
    lease.revoke();
    replicaLease.revoke();
  }

  private void transitionTo(AssignedRole next) {
    role = role.transitionTo(next);
  }

  /** Permanently stops acknowledging writes, because the process is stopping. */
  public void retire() {
    retired = true;
    revokeLeases();
    if (!(role instanceof Master)) {
      replication.cutLink();
    }
  }

  boolean isRetired() {
    return retired;
  }

  /** Returns the incarnation of the last process whose data this copy has in full, if any. */
  OptionalLong dataHolder() {
    return data.holder();
  }

  /** See {@link DataCompleteness#holders}. */
  List<Long> dataHolders(long storedOffset) {
    return data.holders(storedOffset);
  }

  Standing standing() {
    if (!data.isIntact()) {
      return Standing.RESTARTED;
    }
    return data.isVerified() ? Standing.VERIFIED : Standing.SYNCED;
  }

  boolean awaitsRecording() {
    return data.awaitsRecording();
  }

  /**
   * Called when this replica has all the data that the master had when the link was established.
   */
  public void onSynced() {
    if (replication.isCatchingUp()) {
      data.onCaughtUp();
      return;
    }
    data.onSynced(replication.dataEpoch(), replication.appliedOffset());
    setCaughtUp(true);
  }

  /** Called when this replica has freed its data for a full resync; it counts as restarted. */
  public void onDataReleased() {
    data.onReleased();
    setCaughtUp(false);
  }

  /** Called when this replica has reloaded everything that it had released. */
  public void onDataReloaded() {
    data.onReloaded();
  }

  /** Whether this copy has been the master, or has synced with one, since it joined the shard. */
  public boolean hasSynced() {
    return data.isIntact();
  }

  /**
   * Whether this replica's data covers exactly the slots of the topology that it knows. Slots move
   * only between epochs, so the data and the topology must be of the same epoch. Older data may
   * lack the slots that have arrived. In newer data, the slots that have left may already be
   * deleted.
   */
  public boolean hasDataOfOwnSlots() {
    return role instanceof Replica replica
        && replica.isCaughtUp()
        && replication.dataEpoch() <= replica.epoch();
  }

  /**
   * Called when data of this epoch was recovered from an earlier process's files. Writes that it
   * acknowledged may be missing, so the copy does not count as intact. Masters of older epochs are
   * no longer followed, so that their data cannot replace the recovered data.
   *
   * @param predecessors see {@link DataCompleteness#onRecovered}
   */
  public void onRecovered(long epoch, List<Long> predecessors) {
    data.onRecovered(predecessors);
    promisedEpoch = Math.max(promisedEpoch, epoch);
  }

  /** Renews the lease and returns the copy's health report. */
  public HealthReport onHealthCheck(HealthCheck check, long nowMs) {
    if (!retired) {
      lease.onGrant(check.from(), check.epoch(), check.leaseEchoMs(), check.leaseMs(), nowMs);
    }
    return report(check.seq(), nowMs);
  }

  /** Returns the copy's health report as the answer to check number {@code seq}. */
  public HealthReport report(long seq, long nowMs) {
    return new HealthReport(
        control,
        shardName,
        node,
        incarnation,
        runId,
        seq,
        nowMs,
        role(),
        promisedEpoch,
        known,
        isLearner() ? data.learnerProgressOf(replication) : data.progressOf(replication),
        role instanceof Master || replication.isLinkUp() && !replication.isCatchingUp(),
        role instanceof Replica ? replication.linkDownMs() : 0,
        role instanceof Replica replica ? Optional.of(replica.master()) : Optional.empty(),
        priority,
        refusal(nowMs) == null && renewedLease(nowMs).isHeld(nowMs),
        role instanceof Master ? replication.replicas() : List.of(),
        new HealthReport.More(announced, List.of(), Optional.empty()));
  }

  private boolean isLearner() {
    return knownShard.isPresent() && !knownShard.get().voters().isMember(node);
  }

  /**
   * Gives up the lease even in a handover, because the script may still end and log its writes. The
   * answer has priority 0, so that this copy is not elected again. It omits the last heartbeats,
   * which disconnected replicas lack.
   */
  public FenceAck onFenceDuringScript(Fence fence, long writtenOffset) {
    promisedEpoch = Math.max(promisedEpoch, fence.epoch());
    if (role.epoch() < promisedEpoch) {
      revokeLeases();
    }
    return acknowledge(fence, data.progressOf(replication).withAppliedOffset(writtenOffset), 0);
  }

  /** Fences all epochs below the fence's epoch and returns the acknowledgment. */
  public FenceAck onFence(Fence fence) {
    if (fence.epoch() >= promisedEpoch) {
      promisedEpoch = fence.epoch();
      if (role.epoch() < promisedEpoch && !fence.handover()) {
        if (role instanceof Master) {
          // The successor may lack the writes in flight.
          revokeLeases();
        } else {
          fencedLink.leaveMaster(retired ? Optional.empty() : fence.source(), knownShard);
        }
      }
    }
    return acknowledge(fence, data.progressOf(replication), priority);
  }

  private FenceAck acknowledge(Fence fence, ReplicationProgress progress, int replicaPriority) {
    return new FenceAck(
        control,
        shardName,
        node,
        incarnation,
        promisedEpoch,
        fence.epoch(),
        role(),
        progress,
        replicaPriority);
  }

  /**
   * Whether this master was just appointed and still expects its first lease. Until then, writes
   * wait instead of being refused.
   */
  public boolean awaitsFirstLease(long nowMs) {
    if (!(role instanceof Master master && master.awaitsFirstLease())) {
      return false;
    }
    if (nowMs < master.firstLeaseDueMs() && !lease.admitsWrites(nowMs)) {
      return true;
    }
    transitionTo(master.afterFirstLease());
    return false;
  }

  /**
   * Whether the first lease is still awaited now. Called for every command, so it reads the clock
   * only if necessary.
   */
  public boolean awaitsFirstLease(ShardClock clock) {
    return role instanceof Master master
        && master.awaitsFirstLease()
        && awaitsFirstLease(clock.leaseMs());
  }

  /** Whether this copy is a master with a valid lease, so that it may acknowledge writes. */
  public boolean mayAcknowledge(long nowMs) {
    return role instanceof Master && !retired && holdsLease(nowMs);
  }

  /** The first check spares a master without sentinels the lock of each attempt to renew. */
  private boolean holdsLease(long nowMs) {
    return replicaLease.admitsWrites(nowMs)
        || renewedLease(nowMs).isHeld(nowMs)
        || replicaLease.isHeld(nowMs);
  }

  /** Whether this master serves only because the other copies have granted it a lease. */
  public boolean hasOnlyReplicaLease(long nowMs) {
    return replicaLease.isHeld(nowMs) && !isHandingOver() && !renewedLease(nowMs).isHeld(nowMs);
  }

  /** Asks the other copies for a lease if the sentinels have stopped renewing theirs. */
  public void requestReplicaLease(long nowMs, BiConsumer<Endpoint, ? super LeaseRequest> send) {
    if (role instanceof Master && lease.isLow(nowMs) && mayUseReplicaLease()) {
      responder.renew(lease, nowMs);
      if (lease.isLow(nowMs) && !awaitsFirstLease(nowMs)) {
        replicaLease.request(nowMs, send);
      }
    }
  }

  /**
   * Only the sentinels notice a standby's promotion. Without them, nothing but {@code
   * max-archive-lag} would stop the old primary.
   */
  private boolean mayUseReplicaLease() {
    return !isHandingOver()
        && site.role() == SiteRole.PRIMARY
        && (!hasStandby || site.hasLagLimit());
  }

  public boolean hearsSentinels(long nowMs) {
    return responder.hearsMajority(lease, nowMs);
  }

  public void onLeaseGrant(LeaseGrant grant) {
    replicaLease.onGrant(grant);
  }

  /** Returns the highest epoch of any topology or fence that this copy obeys. */
  public long promisedEpoch() {
    return promisedEpoch;
  }

  /** Whether this copy follows a master that a majority of the sentinels has not replaced. */
  public boolean followsCurrentMaster() {
    return role instanceof Replica
        && replication.isLinkUp()
        && responder.sentinelsUpTo(role.epoch()) >= lease.majority();
  }

  public long leaseRemainingMs(long nowMs) {
    return lease.remainingMs(nowMs);
  }

  /**
   * Returns the lease, first renewing it from the latest heartbeats if it no longer admits writes.
   * Renewing only then keeps this call cheap.
   */
  private Lease renewedLease(long nowMs) {
    if (!lease.admitsWrites(nowMs)) {
      responder.renew(lease, nowMs);
    }
    return lease;
  }

  /** Whether this is a fenced master. Either another copy or this one will be appointed next. */
  public boolean isHandingOver() {
    return role instanceof Master && promisedEpoch > role.epoch();
  }

  /** Like {@link #refusal}, but also refuses a new write while the lease is about to expire. */
  public Refusal admissionRefusal(long nowMs) {
    Refusal refusal = refusal(nowMs);
    return refusal != null || lease.admitsWrites(nowMs) || replicaLease.admitsWrites(nowMs)
        ? refusal
        : Refusal.of(
            ErrorCode.READONLY,
            "The lease of this master is about to expire: no majority of sentinels has"
                + " renewed it.");
  }

  /**
   * Returns why a write must be refused now; null if it may be acknowledged.
   *
   * @param nowMs the copy's monotonic clock
   */
  public Refusal refusal(long nowMs) {
    return switch (role) {
      case Unassigned _ ->
          Refusal.of(
              ErrorCode.MASTERDOWN,
              "This copy of " + shardName + " has not been given a role yet.");
      case Replica _ -> Refusals.READ_ONLY_REPLICA;
      case Master _ -> {
        if (retired) {
          yield Refusal.of(ErrorCode.READONLY, "This master is shutting down.");
        }
        if (isHandingOver()) {
          yield Refusal.of(
              ErrorCode.READONLY,
              "This master is handing over to another copy of " + shardName + ".");
        }
        if (holdsLease(nowMs)) {
          yield null;
        }
        yield Refusal.of(
            ErrorCode.READONLY,
            "The lease of this master has expired: no majority of sentinels confirmed it"
                + " for "
                + lease.expiredForMs(nowMs)
                + " ms.");
      }
    };
  }
}
