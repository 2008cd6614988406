package io.vedette.node.subsystem.control;

import io.vedette.control.message.CopyActivity;
import io.vedette.control.message.CopyCondition;
import io.vedette.control.message.DiskHealth;
import io.vedette.control.message.InSyncReport;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.engine.runtime.TickPacer;
import io.vedette.node.stats.InfoSection;
import io.vedette.node.stats.StatsSink;
import io.vedette.node.subsystem.aof.AppendOnlyFile;
import io.vedette.node.subsystem.confirm.ConfirmSubsystem;
import io.vedette.node.subsystem.replication.Checkpoint;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.master.ReplicaProgress;
import io.vedette.node.subsystem.replication.master.ReplicaQuorum;
import io.vedette.node.subsystem.snapshot.RdbSaver;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.topology.Retention;
import io.vedette.protocol.topology.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Applies the voters of each topology to a shard copy, and computes the {@link CopyCondition} that
 * the copy reports to the sentinels. Confined to the shard's thread.
 */
public final class ConditionReporter implements Subsystem {
  private static final String METRICS =
      """
      disk_failed vedette_disk_failed 1 Whether the copy's disk hangs or its last write failed
      confirm_master_alone vedette_confirm_master_alone 1 \
      Whether this master confirms writes alone, because all its replicas are out of sync
      confirm_from_memory vedette_confirm_from_memory 1 \
      Whether copies that are still creating their AOF confirm this master's writes
      replica_lease vedette_replica_lease 1 \
      Whether this master serves on a lease from its replicas, because the sentinels renew none
      """;

  public static final SubsystemDescriptor DESCRIPTOR = new SubsystemDescriptor(List.of(), METRICS);

  private final ShardCopyContext copy;
  private final Replication replication;
  private final ConfirmSubsystem confirm;
  private final AppendOnlyFile aof;
  private final RdbSaver saver;
  private final BooleanSupplier savesAtShutdown;
  private final Supplier<Optional<String>> overdueScript;
  private final IsolationDetector isolation = new IsolationDetector();
  private BooleanSupplier hasOnlyReplicaLease = () -> false;
  private Retention retention = Retention.CACHE;
  private boolean hasStalledAsMaster;

  /** Null until a topology names the shard. */
  private Shard shard;

  /**
   * During a change of voters, waits until a majority of the new voters has the earlier writes.
   * Null at other times.
   */
  private Checkpoint voterChange;

  /** Null unless this copy is the master. */
  private InSyncTracker inSync;

  public ConditionReporter(
      ShardCopyContext copy,
      Replication replication,
      ConfirmSubsystem confirm,
      AppendOnlyFile aof,
      RdbSaver saver,
      BooleanSupplier savesAtShutdown,
      Supplier<Optional<String>> overdueScript) {
    this.copy = copy;
    this.replication = replication;
    this.confirm = confirm;
    this.aof = aof;
    this.saver = saver;
    this.savesAtShutdown = savesAtShutdown;
    this.overdueScript = overdueScript;
    replication
        .quorum()
        .incompleteVoters()
        .limitExclusion(confirm::minInSyncCopies, () -> hasOnlyReplicaLease.getAsBoolean());
  }

  void setReplicaLease(BooleanSupplier isOnlyLease) {
    hasOnlyReplicaLease = isOnlyLease;
  }

  /** Applies the shard's voters from a new topology. The copy has already taken its role. */
  void follow(Shard newShard, boolean isMaster) {
    Shard before = shard;
    shard = newShard;
    if (!isMaster) {
      inSync = null;
    } else if (inSync == null || before.epoch() != newShard.epoch()) {
      inSync = new InSyncTracker(replication, confirm, copy.ticks().activeMs());
    }
    if (before != null
        && before.epoch() == newShard.epoch()
        && before.voters().equals(newShard.voters())) {
      return;
    }
    replication.setVoters(newShard.voters(), copy.clock().monotonicMs());
    voterChange =
        isMaster && newShard.voters().isChanging()
            ? Checkpoint.ofNextVoters(copy, replication, newShard.voters())
            : null;
    if (voterChange != null) {
      voterChange.tick();
    }
    confirm.onVotersChanged();
  }

  @Override
  public void tick() {
    if (voterChange != null) {
      voterChange.tick();
    }
    long nowMs = copy.clock().monotonicMs();
    long activeMs = copy.ticks().activeMs();
    if (inSync != null) {
      inSync.tick(shard, activeMs);
    }
    ReplicaQuorum quorum = replication.quorum();
    boolean isMaster = !replication.isReplica() && replication.epoch() > 0;
    isolation.onReplicas(
        !isMaster || quorum.isMajority(replica -> isResponsive(replica, nowMs)),
        isMaster ? quorum.heldOffset(ConfirmPolicy.IN_SYNC) : Long.MAX_VALUE,
        activeMs);
    isolation.onWrites(
        copy.stats().changes(), replication.writtenOffset(), confirm.waitsForReplicas());
  }

  @Override
  public long idleUntilMs() {
    return voterChange == null && isolation.hasMajority() && (inSync == null || inSync.isIdle())
        ? TickPacer.IDLE
        : TickPacer.BUSY;
  }

  /**
   * Whether a replica has acknowledged recently or is in a full resync, during which it sends no
   * acknowledgments.
   */
  private static boolean isResponsive(ReplicaProgress replica, long nowMs) {
    return replica.state() != ReplicaProgress.State.ONLINE
        || replica.lagMs(nowMs) < IsolationDetector.MAX_ACK_AGE_MS;
  }

  CopyCondition condition() {
    boolean isLoading =
        copy.state().isLoading()
            || replication.replicaRole().released().isReloadPending()
            || replication.replicaRole().released().hasDamagedFiles();
    // Files stay when persistence is turned off, so the retention never decreases.
    boolean saves =
        savesAtShutdown.getAsBoolean() || saver.isInUse() || saver.saving().isInProgress();
    if (isLoading || saves || aof.isEnabled()) {
      retention = Retention.DISK;
    } else if (replication.quorum().wasAwaited()) {
      retention = retention.max(Retention.MEMORY);
    }
    return new CopyCondition(
        retention,
        reportedDiskHealth(),
        isLoading,
        isolation.isIsolated(),
        voterChange != null && voterChange.isComplete(),
        followers(),
        isolation.soloOffset(),
        replication.writtenOffset(),
        inSync == null ? InSyncReport.NONE : inSync.report(),
        confirm.weakestDefaultPolicy(),
        replication.replicaRole().isReplicating(copy.clock().monotonicMs())
            ? CopyActivity.REPLICATING
            : CopyActivity.IDLE,
        overdueScript.get().orElse(""),
        hasOnlyReplicaLease.getAsBoolean());
  }

  private List<String> followers() {
    long nowMs = copy.clock().monotonicMs();
    List<String> nodes = new ArrayList<>();
    for (ReplicaProgress replica : replication.replicas().attached()) {
      if (!replica.node().isEmpty() && replica.isGood(IsolationDetector.MAX_ACK_AGE_MS, nowMs)) {
        nodes.add(replica.node());
      }
    }
    return nodes;
  }

  private DiskHealth reportedDiskHealth() {
    DiskHealth health = diskHealth();
    hasStalledAsMaster =
        health == DiskHealth.STALLED && (hasStalledAsMaster || !replication.isReplica());
    if (replication.isReplica() && hasStalledAsMaster && aof.areWritesBlocked()) {
      // The successor would wait for the same disk that has caused the handover.
      return DiskHealth.FAILED;
    }
    return health;
  }

  private DiskHealth diskHealth() {
    if (saver.writeRefusal() != null) {
      return DiskHealth.FAILED;
    }
    DiskHealth health = aof.diskHealth();
    return health == DiskHealth.OK && !saver.lastFailure().isEmpty() ? DiskHealth.SLOW : health;
  }

  @Override
  public void reportStats(InfoSection section, StatsSink out) {
    if (section == InfoSection.PERSISTENCE) {
      out.flag("disk_failed", !diskHealth().isWorking());
      out.metricOnly("saves_at_shutdown", savesAtShutdown.getAsBoolean() ? 1 : 0);
      String error = saver.writeRefusal() != null ? saver.lastFailure() : aof.diskError();
      if (!error.isEmpty()) {
        out.text("disk_error", error);
      }
    } else if (section == InfoSection.CLIENTS) {
      out.flag("confirm_master_alone", inSync != null && shard.voters().isMasterAlone());
      out.flag(
          "confirm_from_memory",
          inSync != null
              && confirm.usesPolicy(replication.quorum().incompleteVoters()::areCounted));
    } else if (section == InfoSection.REPLICATION) {
      out.flag("replica_lease", hasOnlyReplicaLease.getAsBoolean());
    }
  }
}
