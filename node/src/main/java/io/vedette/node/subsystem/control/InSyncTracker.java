package io.vedette.node.subsystem.control;

import io.vedette.control.message.InSyncReport;
import io.vedette.node.engine.reply.Durability;
import io.vedette.node.subsystem.confirm.ConfirmSubsystem;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.replication.master.ReplicaProgress;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Tracks which replicas keep up with this master during one epoch, and builds the {@link
 * InSyncReport} for the sentinels. Confined to the shard's thread.
 */
final class InSyncTracker {
  /** The time that replicas have to connect to a new master, unless a client needs them earlier. */
  private static final long CONNECT_MS = 1_500;

  /** How long a write counts as waiting after it was last seen. Callers retry within this time. */
  private static final long WAITING_MS = 1_500;

  private static final long MAX_TICK_MS = 200;

  private final Replication replication;
  private final ConfirmSubsystem confirm;
  private final Map<String, ReplicaLagDetector> detectors = new TreeMap<>();
  private final long startOffset;
  private final long startMs;
  private long tickedMs;
  private long waitingUntilMs;

  InSyncTracker(Replication replication, ConfirmSubsystem confirm, long nowMs) {
    this.replication = replication;
    this.confirm = confirm;
    this.startOffset = replication.writtenOffset();
    this.startMs = nowMs;
    this.tickedMs = nowMs;
  }

  void tick(Shard shard, long nowMs) {
    long writtenOffset = replication.writtenOffset();
    boolean isNeeded =
        writtenOffset != startOffset
            || confirm.hasWaitingReplies()
            || nowMs - startMs >= CONNECT_MS;
    long passedMs = isNeeded ? Math.min(nowMs - tickedMs, MAX_TICK_MS) : 0;
    tickedMs = nowMs;
    waitingUntilMs = replication.quorum().takeNeeded() ? nowMs + WAITING_MS : waitingUntilMs;
    // Keep tracking while any copy is out of sync, even if the operator has switched to another
    // policy, so that the copy can become a voter again.
    if (confirm.minInSyncCopies() == 0 && shard.voters().outOfSync().isEmpty()) {
      detectors.clear();
      return;
    }
    detectors.keySet().removeIf(node -> shard.copy(node).isEmpty());
    long expectedOffset = writtenOffset;
    long excludedPassedMs = passedMs;
    Durability disk = replication.disk();
    if (disk.acknowledgesOnlyFsynced()) {
      // A replica whose disk is only as slow as this one must not stay excluded.
      expectedOffset = Math.min(writtenOffset, disk.storedOffset());
      long maxLagMs = ReplicaLagDetector.MAX_LAG_MS;
      excludedPassedMs = Math.ceilDiv(passedMs * maxLagMs, disk.extendTimeoutMs(maxLagMs));
    }
    boolean needsAckRequest = false;
    for (CopyLocation replica : shard.replicas()) {
      ReplicaLagDetector detector =
          detectors.computeIfAbsent(replica.node(), _ -> new ReplicaLagDetector());
      detector.tick(
          ackedOffset(shard, replica.node()),
          expectedOffset,
          shard.voters().contains(replica.node()) ? passedMs : excludedPassedMs);
      needsAckRequest |= detector.needsAckRequest();
    }
    if (needsAckRequest && !replication.isReplica()) {
      replication.replicas().requestAcks();
    }
  }

  /** Whether every tracked replica is connected and acknowledges in time, and no write waits. */
  boolean isIdle() {
    for (ReplicaLagDetector detector : detectors.values()) {
      if (!detector.isCaughtUp()) {
        return false;
      }
    }
    return tickedMs >= waitingUntilMs;
  }

  /**
   * Returns a replica's acknowledged offset. A non-voter that cannot fsync yet counts as
   * disconnected, because commits would wait for it if it became a voter.
   */
  private long ackedOffset(Shard shard, String node) {
    for (ReplicaProgress replica : replication.replicas().attached()) {
      if (replica.node().equals(node)
          && replica.state() == ReplicaProgress.State.ONLINE
          && (shard.voters().contains(node) || !replica.isRebuildingAof())) {
        return replica.appliedOffset();
      }
    }
    return ReplicaLagDetector.DISCONNECTED;
  }

  InSyncReport report() {
    return detectors.isEmpty()
        ? InSyncReport.NONE
        : new InSyncReport(
            confirm.minInSyncCopies(),
            nodes(ReplicaLagDetector::isLagging),
            nodes(ReplicaLagDetector::isCaughtUp),
            tickedMs < waitingUntilMs,
            replication.quorum().incompleteVoters().blockingNodes());
  }

  private List<String> nodes(Predicate<ReplicaLagDetector> test) {
    return detectors.keySet().stream().filter(node -> test.test(detectors.get(node))).toList();
  }
}
