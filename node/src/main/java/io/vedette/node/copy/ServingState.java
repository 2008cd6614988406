package io.vedette.node.copy;

import io.vedette.control.message.CopyRole;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.admission.CopyState;
import io.vedette.node.engine.admission.CutHolds;
import io.vedette.node.engine.admission.SlotGuard;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.subsystem.aof.AppendOnlyFile;
import io.vedette.node.subsystem.confirm.ConfirmSubsystem;
import io.vedette.node.subsystem.control.role.CopyRoleController;
import io.vedette.node.subsystem.debug.Reload;
import io.vedette.node.subsystem.memory.MaxMemoryEnforcer;
import io.vedette.node.subsystem.recovery.LoadingState;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.shutdown.CopyShutdown;
import io.vedette.node.subsystem.snapshot.FileSnapshots;
import io.vedette.node.subsystem.snapshot.RdbSaver;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.Refusals;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.command.Session;
import io.vedette.store.event.EventClass;
import io.vedette.store.event.KeyspaceEvents;

/**
 * Decides which commands a shard copy may currently serve, based on its replication role, its disk
 * and the sentinels' decisions. Resumes waiting clients when a restriction ends.
 */
public final class ServingState implements CopyState, Subsystem {
  /**
   * How long writes wait for a handover. Sentinels abort one sooner; this timeout gives clients an
   * error if no sentinel is left.
   */
  static final int SUCCESSOR_MS = 10_000;

  /** How long after a disk error the proxies hold writes for a handover that has not begun. */
  private static final int DISK_HANDOVER_MS = 4_000;

  /** A replica that works acknowledges every second. */
  private static final int MAX_ACK_AGE_MS = 2_500;

  private static final Refusal AWAITS_HANDOVER = Refusal.parse(ProxyCommands.AWAITS_HANDOVER);

  private static final long NEVER = Long.MIN_VALUE;

  private final Replication replication;

  /** Null if no sentinels decide the copy's role. */
  private final CopyRoleController control;

  private final SlotGuard slots;
  private final ConfirmSubsystem confirm;
  private final LoadingState loading;
  private final AppendOnlyFile aof;
  private final FileSnapshots snapshots;
  private final RdbSaver saves;
  private final Reload reload;
  private final CopyShutdown shutdown;
  private final MaxMemoryEnforcer memory;
  private final CutHolds cuts;
  private final KeyspaceEvents events;
  private final ShardClock clock;
  private final Runnable resumeAll;

  /** One bit for each reason for which clients' commands were waiting after the last message. */
  private int holds;

  /** The time until which writes wait for a handover to finish; NEVER if there is no handover. */
  private long successorDueMs = NEVER;

  /** When the current disk error first refused a proxied write. */
  private long diskRefusedAtMs = NEVER;

  ServingState(
      ShardCopyContext copy,
      Replication replication,
      CopyRoleController control,
      SlotGuard slots,
      ConfirmSubsystem confirm,
      LoadingState loading,
      AppendOnlyFile aof,
      FileSnapshots snapshots,
      RdbSaver saves,
      Reload reload,
      CopyShutdown shutdown,
      MaxMemoryEnforcer memory,
      CutHolds cuts) {
    this.replication = replication;
    this.control = control;
    this.events = copy.events();
    this.slots = slots;
    this.confirm = confirm;
    this.loading = loading;
    this.aof = aof;
    this.snapshots = snapshots;
    this.saves = saves;
    this.reload = reload;
    this.shutdown = shutdown;
    this.memory = memory;
    this.cuts = cuts;
    this.clock = copy.clock();
    this.resumeAll = copy.ports().resumeAll();
  }

  @Override
  public Runnable afterMessageHook() {
    return this::resumeIfFree;
  }

  private void resumeIfFree() {
    // Each condition makes different clients wait, so resume the clients when any one ends.
    int updated =
        (diskHoldsWrites() ? 1 : 0)
            | (diskHoldsCommands() ? 2 : 0)
            | (awaitsSuccessor() ? 4 : 0)
            | (cuts.pausesWrites() ? 8 : 0)
            | (replication.replicas().throttlesWrites() ? 16 : 0);
    boolean hasEnded = (holds & ~updated) != 0;
    holds = updated;
    if (hasEnded) {
      resumeAll.run();
    }
  }

  private boolean diskHoldsWrites() {
    return aof.holdsClients() || snapshots.holdsWrites();
  }

  private boolean diskHoldsCommands() {
    return saves.holdsCommands() || reload.holdsCommands();
  }

  @Override
  public boolean isReplica() {
    return replication.isReplica();
  }

  @Override
  public boolean isLoading() {
    return loading.isInProgress();
  }

  /** Whether the copy is still waiting for sentinels to tell it its role and its shard's size. */
  private boolean awaitsRole() {
    return control != null && control.role() == CopyRole.NONE;
  }

  @Override
  public Refusal readRefusal(Session client) {
    // The handshake of a copy that catches up must pass. Keys are refused in fencedReadRefusal.
    return replication.requests().isServingWithoutMaster() ? null : staleReadRefusal(client);
  }

  private Refusal staleReadRefusal(Session client) {
    if (awaitsRole()) {
      return isLoading() ? null : control.refusal(0);
    }
    if (control != null
        && confirm.guardsReads(client)
        && !replication.isReplica()
        && !mayAcknowledge()) {
      return Refusal.of(
          ErrorCode.MASTERDOWN, "This master has no lease, so its data may be stale.");
    }
    if (replication.isDataReleased()) {
      return Refusal.of(
          ErrorCode.LOADING, "This replica has no data until its full resync completes.");
    }
    return replication.guards().refusesStaleReads()
        ? Refusal.of(
            ErrorCode.MASTERDOWN,
            "Link with MASTER is down and replica-serve-stale-data is set to 'no'.")
        : null;
  }

  /**
   * Refuses reads on a fenced master. A handover does not wait for the lease to expire, so the new
   * master may already accept writes. With keymiss events enabled, reads through a proxy are
   * refused too, because those events would no longer reach the proxies' subscribers. A standby
   * also refuses reads while it is syncing.
   */
  @Override
  public Refusal fencedReadRefusal(Session client) {
    Refusal syncing = control == null ? null : control.site().readRefusal();
    if (syncing != null) {
      return syncing;
    }
    if (replication.requests().isServingWithoutMaster()) {
      return staleReadRefusal(client);
    }
    return control != null
            && control.isHandingOver()
            && (confirm.guardsReads(client)
                || events.wants(EventClass.KEY_MISS) && client.proxy() != null)
        ? Refusal.of(ErrorCode.MASTERDOWN, "This master is handing over, so its data may be stale.")
        : null;
  }

  @Override
  public Refusal diskRefusal() {
    Refusal refusal = aof.writeRefusal();
    refusal = refusal == null ? saves.writeRefusal() : refusal;
    if (refusal == null) {
      diskRefusedAtMs = NEVER;
    }
    return refusal;
  }

  @Override
  public Refusal proxiedDiskRefusal() {
    Refusal refusal = diskRefusal();
    if (refusal == null || control == null) {
      return refusal;
    }
    if (control.role() != CopyRole.MASTER || control.isHandingOver()) {
      return AWAITS_HANDOVER;
    }
    long nowMs = clock.monotonicMs();
    diskRefusedAtMs = diskRefusedAtMs == NEVER ? nowMs : diskRefusedAtMs;
    boolean hasSuccessor =
        replication.replicas().attached().stream()
            .anyMatch(it -> it.hasWorkingDisk(MAX_ACK_AGE_MS, nowMs));
    return hasSuccessor && nowMs - diskRefusedAtMs < DISK_HANDOVER_MS ? AWAITS_HANDOVER : refusal;
  }

  @Override
  public Refusal logRefusal() {
    return aof.failure();
  }

  @Override
  public Refusal writeRefusal(Session client) {
    return writeRefusal(client, false);
  }

  @Override
  public Refusal admittedWriteRefusal(Session client) {
    return writeRefusal(client, true);
  }

  private Refusal writeRefusal(Session client, boolean isAdmitted) {
    if (client != null && client.proxy() != null && control.role() == CopyRole.MASTER) {
      // An isolated master lacks replicas too. Report the role error before NOREPLICAS, so that the
      // proxy waits for the new master.
      Refusal roleError = roleRefusal(isAdmitted);
      if (roleError != null) {
        return roleError;
      }
    }
    if (control != null && control.role() == CopyRole.MASTER) {
      Refusal siteError = control.site().writeRefusal(clock.lastLeaseMs());
      if (siteError != null) {
        return siteError;
      }
    }
    if (replication.guards().lacksReplicas()) {
      return Refusals.NO_REPLICAS;
    }
    boolean isMaster = !replication.isReplica() && !awaitsRole();
    Refusal unconfirmable = isMaster ? confirm.writeRefusal(client) : null;
    if (unconfirmable != null) {
      return unconfirmable;
    }
    if (replication.guards().isReadOnly()) {
      return Refusals.READ_ONLY_REPLICA;
    }
    if (awaitsRole() && isLoading()) {
      // Roles are assigned after loading, so the write is refused with LOADING instead.
      return null;
    }
    return control == null ? null : roleRefusal(isAdmitted);
  }

  private Refusal roleRefusal(boolean isAdmitted) {
    long nowMs = clock.lastLeaseMs();
    return isAdmitted ? control.refusal(nowMs) : control.admissionRefusal(nowMs);
  }

  @Override
  public Refusal publishRefusal() {
    return control != null && control.role() != CopyRole.REPLICA
        ? control.refusal(clock.lastLeaseMs())
        : null;
  }

  @Override
  public boolean lacksMemory() {
    return memory.isFull();
  }

  @Override
  public boolean lacksMemoryForClientState() {
    return memory.isFullOfClientState();
  }

  @Override
  public boolean holdsWrites() {
    return diskHoldsWrites()
        || replication.replicas().throttlesWrites()
        || memory.holdsWrites()
        || cuts.pausesWrites()
        || shutdown.holdsWrites()
        || replication.failover().pausesWrites()
        || control != null && control.awaitsFirstLease(clock);
  }

  @Override
  public boolean awaitsSuccessor() {
    if (!slots.redirectsClients() || !control.isHandingOver()) {
      successorDueMs = NEVER;
      return false;
    }
    if (successorDueMs == NEVER) {
      successorDueMs = clock.lastLeaseMs() + SUCCESSOR_MS;
    }
    return clock.lastLeaseMs() < successorDueMs;
  }

  @Override
  public boolean holdsCommands() {
    return diskHoldsCommands() || shutdown.holdsCommands();
  }

  @Override
  public boolean awaitsFsync() {
    return aof.awaitsFsync();
  }

  @Override
  public boolean holdsReplies() {
    return aof.holdsReplies();
  }

  @Override
  public boolean ownsAllSlots() {
    return control == null || control.slots() == null;
  }

  @Override
  public KeyPlacement placement() {
    return control == null ? KeyPlacement.DEFAULT : control.placement();
  }

  @Override
  public boolean owns(int slot) {
    SlotSet own = control == null ? null : control.slots();
    return own == null || own.contains(slot);
  }

  @Override
  public boolean mayAcknowledge() {
    return control == null || control.mayAcknowledge(clock.leaseMs());
  }
}
