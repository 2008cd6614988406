package io.vedette.node.subsystem.control;

import io.vedette.control.lease.HeartbeatResponder;
import io.vedette.control.lease.Lease;
import io.vedette.control.message.CopyRole;
import io.vedette.control.message.Fence;
import io.vedette.control.message.FenceAck;
import io.vedette.control.message.HealthCheck;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.ReplicationProgress;
import io.vedette.node.engine.ShardClock;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.List;
import java.util.Optional;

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
 *   <tr><td>MASTER</td><td>fence with a later epoch</td><td>MASTER that accepts no writes</td></tr>
 *   <tr><td>REPLICA</td><td>fence with a later epoch</td><td>REPLICA, disconnected unless this
 *       is a handover</td></tr>
 * </table>
 *
 * <p>Topologies and fences with an epoch below the promised one are ignored. Does no I/O. Confined
 * to the shard's thread.
 */
public final class CopyRoleController {
  /** How long the writes of a new master wait for its first lease before they are refused. */
  static final int FIRST_LEASE_MS = 1_000;

  private static final long NEVER = Long.MIN_VALUE;

  private final Endpoint control;
  private final String shardName;
  private final String node;
  private final long incarnation;
  private final String runId;
  private final CopyReplication replication;
  private final Lease lease;
  private final HeartbeatResponder responder;

  private CopyRole role = CopyRole.NONE;
  private long roleEpoch;
  private long promisedEpoch;
  private Optional<Endpoint> master = Optional.empty();
  private TopologyVersion known = TopologyVersion.NONE;
  private boolean intact;
  private boolean retired;
  private int priority = 100;
  private boolean announced = true;

  /** Until then the first lease of this appointment may still come; NEVER once it has. */
  private long firstLeaseDueMs = NEVER;

  private SlotSet slots;
  private int copies;

  /**
   * Starts without a role.
   *
   * @param control control address of the node
   * @param incarnation of the node's process
   * @param runId of the copy, 40 hex digits
   * @param sentinels how many sentinels there are
   * @param responder keeps the grants that come while the copy is busy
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
    this.runId = runId;
    this.replication = replication;
    this.lease = new Lease(sentinels);
    this.responder = responder;
  }

  /** Of how many copies the shard consists; 0: none is known yet. */
  public int copies() {
    return copies;
  }

  public String shardName() {
    return shardName;
  }

  /** The shard's slots; null if it is the only shard, or none is known yet. */
  public SlotSet slots() {
    return slots;
  }

  public CopyRole role() {
    return role;
  }

  /** Whether this node's copy is the master, be it that of an earlier process. */
  public boolean isAppointed(Shard shard) {
    return shard.master().equals(node);
  }

  /** Epoch in which this copy's master was appointed; 0 before any. */
  public long epoch() {
    return roleEpoch;
  }

  /** Sets {@code replica-priority}; 0 is never promoted. */
  public void priority(int now) {
    priority = now;
  }

  /** Sets {@code replica-announced}: whether sentinels tell clients of this replica. */
  public void announced(boolean now) {
    announced = now;
  }

  /**
   * Takes the role that a committed topology gives this copy.
   *
   * @return whether the role is another one than before
   */
  public boolean onTopology(Topology topology, long nowMs) {
    if (!topology.version().isNewerThan(known)) {
      return false;
    }
    known = topology.version();
    Shard shard = topology.shard(shardName).orElse(null);
    slots = shard == null || topology.shards().size() == 1 ? null : shard.slots();
    copies = shard == null ? 0 : shard.copies().size();
    if (shard != null && shard.copy(node).isEmpty()) {
      return leaveShard(topology, shard);
    }
    if (shard == null || shard.epoch() < promisedEpoch) {
      return false;
    }
    CopyRole before = role;
    promisedEpoch = shard.epoch();
    if (shard.isMaster(node, incarnation)) {
      beMaster(shard, nowMs);
    } else if (shard.master().equals(node)) {
      beNothing(shard);
    } else {
      beReplica(shard, shard.masterCopy());
    }
    return role != before;
  }

  /**
   * The shard goes on without this copy. What it promised to the leader that saw to this is over,
   * so that it can follow the same master again if it is wanted later.
   */
  private boolean leaveShard(Topology topology, Shard shard) {
    if (role == CopyRole.NONE && roleEpoch == 0) {
      return false;
    }
    if (topology.version().epoch() >= promisedEpoch) {
      promisedEpoch = shard.epoch();
    }
    role = CopyRole.NONE;
    roleEpoch = 0;
    master = Optional.empty();
    intact = false;
    lease.revoke();
    replication.discardData();
    return true;
  }

  /** Whom a topology has this copy follow. */
  public Optional<Endpoint> masterIn(Topology topology) {
    return topology
        .shard(shardName)
        .filter(shard -> !shard.master().equals(node) && shard.copy(node).isPresent())
        .map(shard -> shard.masterCopy().endpoint());
  }

  private void beMaster(Shard shard, long nowMs) {
    if (role == CopyRole.MASTER && roleEpoch == shard.epoch()) {
      return;
    }
    role = CopyRole.MASTER;
    roleEpoch = shard.epoch();
    master = Optional.empty();
    intact = true;
    lease.appoint(shard.epoch());
    firstLeaseDueMs = nowMs + FIRST_LEASE_MS;
    replication.becomeMaster(shard.epoch());
  }

  private void beNothing(Shard shard) {
    role = CopyRole.NONE;
    roleEpoch = shard.epoch();
    master = Optional.empty();
    lease.revoke();
    replication.cutLink();
  }

  private void beReplica(Shard shard, CopyLocation of) {
    Optional<Endpoint> endpoint = Optional.of(of.endpoint());
    if (role == CopyRole.REPLICA && roleEpoch == shard.epoch() && master.equals(endpoint)) {
      return;
    }
    role = CopyRole.REPLICA;
    roleEpoch = shard.epoch();
    master = endpoint;
    lease.revoke();
    replication.follow(of.endpoint(), shard.epoch());
  }

  /** Acknowledges no write any more: the process ends. */
  public void retire() {
    retired = true;
    lease.revoke();
  }

  /** Everything is here that the master had when the link to it was made. */
  public void onSynced() {
    intact = true;
  }

  /**
   * A former process of this copy left data of this epoch on disk, which are here again. What it
   * acknowledged but had not written is not, so the copy does not count as intact. Whoever was
   * master in an older epoch is not followed any more, lest its data replace these.
   */
  public void onRecovered(long epoch) {
    promisedEpoch = Math.max(promisedEpoch, epoch);
  }

  /** Renews the lease and answers. */
  public HealthReport onHealthCheck(HealthCheck check, long nowMs) {
    if (!retired) {
      lease.onGrant(check.from(), check.epoch(), check.leaseEchoMs(), check.leaseMs(), nowMs);
    }
    return new HealthReport(
        control,
        shardName,
        node,
        incarnation,
        runId,
        check.seq(),
        nowMs,
        role,
        promisedEpoch,
        known,
        progress(),
        role == CopyRole.MASTER || replication.isLinkUp(),
        role == CopyRole.REPLICA ? replication.linkDownMs() : 0,
        master,
        priority,
        role == CopyRole.MASTER && refusal(nowMs) == null,
        role == CopyRole.MASTER ? replication.replicas() : List.of(),
        new HealthReport.More(announced, List.of(), Optional.empty()));
  }

  /** Fences everything below the fence's epoch and answers. */
  public FenceAck onFence(Fence fence) {
    if (fence.epoch() >= promisedEpoch) {
      promisedEpoch = fence.epoch();
      if (role == CopyRole.REPLICA && roleEpoch < promisedEpoch && !fence.handover()) {
        replication.cutLink();
      }
    }
    return new FenceAck(
        control,
        shardName,
        node,
        incarnation,
        promisedEpoch,
        fence.epoch(),
        role,
        progress(),
        priority);
  }

  /**
   * Whether this master has just been appointed and its first lease is on its way: its clients'
   * writes had better wait for it than be refused.
   */
  public boolean awaitsFirstLease(long nowMs) {
    if (firstLeaseDueMs == NEVER) {
      return false;
    }
    if (role != CopyRole.MASTER || nowMs >= firstLeaseDueMs || lease.isHeld(nowMs)) {
      firstLeaseDueMs = NEVER;
    }
    return firstLeaseDueMs != NEVER;
  }

  /** The same at this moment. Every command asks, so the clock is read only where it matters. */
  public boolean awaitsFirstLease(ShardClock clock) {
    return firstLeaseDueMs != NEVER && awaitsFirstLease(clock.leaseMs());
  }

  /** Whether a master's lease holds, so that what it wrote may be acknowledged. */
  public boolean mayAcknowledge(long nowMs) {
    return role == CopyRole.MASTER && !retired && isLeased(nowMs);
  }

  /** After a long command the grants that came meanwhile still wait in the copy's queue. */
  private boolean isLeased(long nowMs) {
    if (!lease.isHeld(nowMs)) {
      responder.renew(lease, nowMs);
    }
    return lease.isHeld(nowMs);
  }

  /** Whether this is a master that a fence stopped: another one will be appointed, or it again. */
  public boolean isHandingOver() {
    return role == CopyRole.MASTER && promisedEpoch > roleEpoch;
  }

  private ReplicationProgress progress() {
    return new ReplicationProgress(
        replication.replicationId(),
        replication.dataEpoch(),
        replication.appliedOffset(),
        replication.fsyncedOffset(),
        intact);
  }

  /**
   * Why a write must be refused now, its code word first; null if it may be acknowledged.
   *
   * @param nowMs the copy's monotonic clock
   */
  public String refusal(long nowMs) {
    return switch (role) {
      case NONE -> "MASTERDOWN This copy of " + shardName + " has not been given a role yet.";
      case REPLICA -> "READONLY You can't write against a read only replica.";
      case MASTER -> {
        if (retired) {
          yield "READONLY This master is shutting down.";
        }
        if (isHandingOver()) {
          yield "READONLY This master is handing over to another copy of " + shardName + ".";
        }
        if (isLeased(nowMs)) {
          yield null;
        }
        yield "READONLY The lease of this master has expired: no majority of sentinels confirmed it"
            + " for "
            + lease.expiredForMs(nowMs)
            + " ms.";
      }
    };
  }
}
