package io.vedette.node.subsystem.replication;

import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.log.BacklogBudget;
import io.vedette.node.log.ReplicationLog;
import io.vedette.node.subsystem.replication.master.ReplicaProgress;
import io.vedette.protocol.topology.Endpoint;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * Subjects a shard copy's backlog to the node's {@link BacklogBudget}, except for the bytes that a
 * follower is likely to request. Those stay until they exceed {@code repl-backlog-size}. Confined
 * to the shard's thread.
 */
public final class SharedBacklog implements Subsystem {
  /** The time that the previous master's followers, such as the archiver, have to reconnect. */
  static final long RECONNECT_MS = 60_000;

  /**
   * The interval at which the log shrinks. With a shorter one, the log would have to reallocate its
   * memory more often.
   */
  static final long SHRINK_EVERY_MS = 5_000;

  /** The unacknowledged bytes from which a master requests an acknowledgment. */
  private static final long ACK_REQUEST_BYTES = 256 * 1024;

  private static final long KEEP_ALL = Long.MIN_VALUE;

  private final ShardCopyContext copy;
  private final Replication replication;
  private final ReplicationLog log;
  private final BacklogBudget budget;
  private final IntSupplier replicaCount;
  private long reconnectUntilMs = Long.MIN_VALUE;

  /** The offset beyond which the last external follower can no longer resume. */
  private long externalUntilOffset = Long.MIN_VALUE;

  /**
   * On a master, an offset that all replicas have. Later bytes are kept for a replica that
   * reconnects and for the lost-writes file. The offset is sampled at a tick, because that file can
   * begin only at such an offset.
   */
  private long replicatedOffset;

  /** The next value of {@link #replicatedOffset}, once the replicas have acknowledged it. */
  private long awaitedOffset;

  /** Whether the replicas have been asked to acknowledge {@link #awaitedOffset}. */
  private boolean isAckRequested;

  private long tickedOffset;
  private long shrinkAtMs = Long.MIN_VALUE;

  /**
   * Creates the subsystem.
   *
   * @param replicaCount the number of replicas that the topology assigns to the shard
   */
  public SharedBacklog(
      ShardCopyContext copy,
      Replication replication,
      BacklogBudget budget,
      IntSupplier replicaCount) {
    this.copy = copy;
    this.replication = replication;
    this.log = replication.log();
    this.budget = budget;
    this.replicaCount = replicaCount;
    log.share(budget, this::neededOffset);
  }

  @Override
  public void onStart(Optional<RecoveredState> data) {
    data.ifPresent(_ -> awaitReconnects());
  }

  @Override
  public void onMasterChanged(Optional<Endpoint> master) {
    replicatedOffset = 0;
    awaitedOffset = 0;
    isAckRequested = false;
    if (master.isEmpty()) {
      awaitReconnects();
    }
  }

  private void awaitReconnects() {
    reconnectUntilMs = copy.clock().monotonicMs() + RECONNECT_MS;
  }

  @Override
  public void tick() {
    if (replication.replicas().hasExternalFollower()) {
      externalUntilOffset = log.offset() + log.backlogBytes();
    }
    if (!replication.isReplica() && acknowledgedOffset() >= awaitedOffset) {
      replicatedOffset = awaitedOffset;
      awaitedOffset = log.offset();
      isAckRequested = false;
    }
    requestAckIfNeeded();
    // Shrink the log only if its offset has advanced; pings are enough for that. When the master
    // fails, its replicas thus keep their backlogs for each other, however much the node's other
    // copies write meanwhile.
    long nowMs = copy.clock().monotonicMs();
    if (log.offset() != tickedOffset && (nowMs >= shrinkAtMs || !budget.allowsExceptions())) {
      shrinkAtMs = nowMs + SHRINK_EVERY_MS;
      log.shrink();
    }
    tickedOffset = log.offset();
  }

  /**
   * Without a request, a replica acknowledges once per second. The master would then keep up to two
   * seconds of writes regardless of the budget, and a cache would evict keys to make room for them.
   */
  private void requestAckIfNeeded() {
    if (!isAckRequested
        && !replication.isReplica()
        && log.offset() - replicatedOffset >= ACK_REQUEST_BYTES
        && isShared()
        && acknowledgedOffset() >= 0
        && acknowledgedOffset() < awaitedOffset) {
      isAckRequested = true;
      replication.replicas().requestAcks();
    }
  }

  private boolean isShared() {
    return copy.settings().config().get(ReplicationDirectives.REPL_BACKLOG_SHARED)
        && !copy.settings().config().isExplicitlySet(ReplicationDirectives.REPL_BACKLOG_SIZE);
  }

  /** Returns the offset from which the budget must not drop any bytes. */
  private long neededOffset() {
    if (!isShared()) {
      return KEEP_ALL;
    }
    if (!budget.allowsExceptions()) {
      return replication.isReplica() ? log.offset() : replicatedOffset;
    }
    if (log.offset() <= externalUntilOffset || replication.isRelay()) {
      return KEEP_ALL;
    }
    if (replication.isReplica()) {
      return replication.master().orElseThrow().isUp() ? log.offset() : KEEP_ALL;
    }
    return copy.clock().monotonicMs() < reconnectUntilMs ? KEEP_ALL : replicatedOffset;
  }

  /** Returns the offset that all replicas have acknowledged; -1 if one of them is missing. */
  private long acknowledgedOffset() {
    int replicas = replicaCount.getAsInt();
    return replicas == 0
        ? log.offset()
        : replication
            .replicas()
            .offsets()
            .offsetHeldBy(replicas, false, ReplicaProgress::isShardCopy);
  }
}
