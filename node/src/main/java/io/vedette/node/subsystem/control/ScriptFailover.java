package io.vedette.node.subsystem.control;

import io.vedette.control.message.OverdueScript;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.dispatch.ScriptScheduler;
import io.vedette.node.log.ReplicationHistory;
import io.vedette.node.stats.InfoSection;
import io.vedette.node.stats.StatsSink;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.master.ReplicaProgress;
import io.vedette.protocol.topology.Shard;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Discards an overdue script and the data in memory, once the sentinels have appointed another
 * master. A script is overdue if it has written and then exceeded {@code script-timeout-ms} or its
 * memory.
 *
 * <p>The new master refuses that script until the old master has resynced. A copy cannot resync
 * during a script, so an application's retries would otherwise use up all successors. Confined to
 * the shard's thread.
 */
public final class ScriptFailover implements Subsystem {
  /** Limits the refusal of a script whose former master does not return. */
  public static final long MAX_REFUSAL_MS = 120_000;

  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private record Incident(String formerMaster, long refusedUntilMs) {}

  private final ShardCopyContext copy;
  private final CopyMembership membership;
  private final ScriptScheduler scripts;
  private final ControlSubsystem control;
  private final Replication replication;

  /** The replicas' offsets during the script, by node. An election closes their links. */
  private final Map<String, Long> replicaOffsets = new HashMap<>();

  /** The scripts that were overdue on other copies, by SHA or function name. */
  private final Map<String, Incident> incidents = new HashMap<>();

  private boolean wasOverdue;

  public ScriptFailover(
      ShardCopyContext copy,
      CopyMembership membership,
      ScriptScheduler scripts,
      ControlSubsystem control,
      Replication replication) {
    this.copy = copy;
    this.membership = membership;
    this.scripts = scripts;
    this.control = control;
    this.replication = replication;
    control.onOverdueScript(this::refuse);
    scripts.setSuccessorCheck(this::hasSuccessor);
  }

  /** Whether a voter has been connected during the script. No other replica can take over. */
  private boolean hasSuccessor() {
    return control
        .control()
        .shard()
        .filter(shard -> replicaOffsets.keySet().stream().anyMatch(shard.voters()::contains))
        .isPresent();
  }

  @Override
  public void tick() {
    if (!incidents.isEmpty() && incidents.values().removeIf(this::isOver)) {
      scripts.setRefused(incidents.keySet());
    }
    Optional<String> script = scripts.overdueScript();
    if (script.isPresent() && !wasOverdue) {
      LOG.warn("Cannot kill a script that has written: {}", script.get());
    }
    wasOverdue = script.isPresent();
    if (!scripts.isPaused()) {
      replicaOffsets.clear();
      return;
    }
    for (ReplicaProgress replica : replication.replicas().attached()) {
      if (replica.isShardCopy()) {
        replicaOffsets.put(replica.node(), replica.appliedOffset());
      }
    }
    if (control.reportsOverdueScript()) {
      control.control().shard().ifPresent(this::warnReplicas);
    }
    Optional<Shard> next = script.flatMap(_ -> control.deferredShard());
    if (next.isPresent() && control.control().tryResign(next.get())) {
      discardScript(next.get());
    }
  }

  private void warnReplicas(Shard shard) {
    NodeIdentity node = membership.node();
    if (shard.master().equals(node.name())) {
      OverdueScript message =
          new OverdueScript(node.control(), shard.name(), node.name(), scripts.scriptName());
      shard.replicas().forEach(replica -> membership.peers().accept(replica.control(), message));
    }
  }

  private void refuse(OverdueScript overdue) {
    long untilMs = copy.clock().monotonicMs() + MAX_REFUSAL_MS;
    incidents.put(overdue.script(), new Incident(overdue.node(), untilMs));
    scripts.setRefused(incidents.keySet());
  }

  private boolean isOver(Incident incident) {
    String node = incident.formerMaster();
    return copy.clock().monotonicMs() >= incident.refusedUntilMs()
        || control.control().shard().filter(it -> it.voters().contains(node)).isPresent()
            && replication.replicas().attached().stream()
                .anyMatch(
                    it -> it.node().equals(node) && it.hasAcknowledged() && !it.isRebuildingAof());
  }

  private void discardScript(Shard next) {
    LOG.warn("Discarding the script and the data in memory; resyncing from {}", next.master());
    // With an unknown shared history, the copy preserves its files.
    long sharedBytes = hasEveryWrite(next) ? replication.offset() : ReplicationHistory.UNKNOWN;
    replication.releaseData(sharedBytes, scripts::abort);
    replicaOffsets.clear();
    control.takeDeferred();
  }

  /** Whether the new master has acknowledged all earlier writes, and has not restarted since. */
  private boolean hasEveryWrite(Shard next) {
    return replicaOffsets.getOrDefault(next.master(), ReplicaProgress.UNKNOWN)
            >= replication.writtenOffset()
        && control
            .control()
            .shard()
            .map(it -> it.voters().current().get(next.master()))
            .filter(incarnation -> incarnation == next.masterIncarnation())
            .isPresent();
  }

  @Override
  public void reportStats(InfoSection section, StatsSink out) {
    if (section == InfoSection.REPLICATION) {
      scripts.overdueScript().ifPresent(script -> out.text("overdue_script", script));
      scripts.longScript().ifPresent(script -> out.text("long_script", script));
    }
  }
}
