package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.List;
import java.util.Optional;

/**
 * A shard copy's reply to {@link HealthCheck}, with its role and replication state.
 *
 * @param from the node's control address
 * @param node the node's name
 * @param incarnation the incarnation of the node's process
 * @param runId the copy's run id, 40 hex digits as in INFO
 * @param seq the sequence number of the health check
 * @param clockMs the copy's monotonic clock when the report was created
 * @param epoch the highest epoch that the copy has promised to obey: that of its role, or of a
 *     later {@link Fence}
 * @param known the version of the newest topology that the node has received
 * @param linkUp whether a replica is streaming from its master; true on a master
 * @param linkDownMs how long the replication link has been down; 0 while it is up
 * @param master the master's RESP endpoint as known to this replica
 * @param priority {@code replica-priority}; a copy with priority 0 is never promoted
 * @param leaseHeld whether the copy is an unfenced master with a lease from the sentinels
 * @param replicas the connected replicas, on a master
 * @param more the state of announcement, slot migration, load and disk
 */
public record HealthReport(
    Endpoint from,
    String shard,
    String node,
    long incarnation,
    String runId,
    long seq,
    long clockMs,
    CopyRole role,
    long epoch,
    TopologyVersion known,
    ReplicationProgress progress,
    boolean linkUp,
    long linkDownMs,
    Optional<Endpoint> master,
    int priority,
    boolean leaseHeld,
    List<ReplicaReport> replicas,
    More more)
    implements ToSentinel {
  /** The default of {@code replica-priority}. */
  public static final int DEFAULT_PRIORITY = 100;

  /** The revision of a report that has not been published. */
  public static final long NO_REVISION = 0;

  /**
   * The parts of a report that do not concern the copy's role.
   *
   * @param announced {@code replica-announced}: whether this replica may be listed to clients
   * @param moves the progress of slot migrations to or from this master
   * @param weight empty in most reports; the last value stays valid until a new one arrives
   * @param revision equal in two reports of a copy only if they differ in nothing but sequence
   *     number, clock and weight
   */
  public record More(
      boolean announced,
      List<SlotMoveProgress> moves,
      Optional<CopyWeight> weight,
      long revision,
      CopyCondition condition) {
    public More {
      moves = List.copyOf(moves);
    }

    public More(boolean announced, List<SlotMoveProgress> moves, Optional<CopyWeight> weight) {
      this(announced, moves, weight, NO_REVISION, CopyCondition.NONE);
    }

    public More with(CopyCondition updated) {
      return new More(announced, moves, weight, revision, updated);
    }
  }

  public HealthReport {
    replicas = List.copyOf(replicas);
  }

  public boolean announced() {
    return more.announced;
  }

  public List<SlotMoveProgress> moves() {
    return more.moves;
  }

  public Optional<CopyWeight> weight() {
    return more.weight;
  }

  public long revision() {
    return more.revision;
  }

  public CopyCondition condition() {
    return more.condition;
  }

  public HealthReport withRevision(long revision) {
    return with(new More(more.announced, more.moves, more.weight, revision, more.condition));
  }

  /** Returns this report without the fields that a revision does not cover, for comparisons. */
  public HealthReport state() {
    return with(
        0, 0, new More(more.announced, more.moves, Optional.empty(), NO_REVISION, more.condition));
  }

  public HealthReport with(More updated) {
    return with(seq, clockMs, updated);
  }

  /** Returns this report with a different sequence number and timestamp. */
  public HealthReport at(long otherSeq, long otherClockMs) {
    return with(otherSeq, otherClockMs, more);
  }

  private HealthReport with(long newSeq, long newClockMs, More newMore) {
    return new HealthReport(
        from,
        shard,
        node,
        incarnation,
        runId,
        newSeq,
        newClockMs,
        role,
        epoch,
        known,
        progress,
        linkUp,
        linkDownMs,
        master,
        priority,
        leaseHeld,
        replicas,
        newMore);
  }
}
