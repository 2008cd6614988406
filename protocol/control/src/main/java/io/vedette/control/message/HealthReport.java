package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.List;
import java.util.Optional;

/**
 * Node to a sentinel, for one copy: the answer to {@link HealthCheck}.
 *
 * @param from control address of the node
 * @param node name of the node
 * @param incarnation of the node's process
 * @param runId of the copy, 40 hex digits as in INFO
 * @param seq of the check that it answers
 * @param clockMs the copy's own monotonic clock, taken when the report was made
 * @param epoch highest epoch the copy has promised to obey: of its role, or of a later {@link
 *     Fence}
 * @param known version of the newest topology the node has received
 * @param linkUp a replica's link to its master is streaming; true at a master
 * @param linkDownMs for how long the link has been down; 0 while it is up
 * @param master the master's RESP endpoint as this replica knows it
 * @param priority replica-priority; 0 is never promoted
 * @param leaseHeld a master that may acknowledge writes right now; false elsewhere
 * @param replicas connected replicas, at a master
 * @param more what later releases tell as well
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
  /**
   * What the first release does not tell.
   *
   * @param announced {@code replica-announced}: whether clients may be told of this replica
   * @param moves how far slots are that move to a master, or away from it
   * @param weight empty in most reports: it holds until another one comes
   */
  public record More(boolean announced, List<SlotMoveProgress> moves, Optional<CopyWeight> weight) {
    public static final More NOTHING = new More(true, List.of(), Optional.empty());

    public More {
      moves = List.copyOf(moves);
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

  public HealthReport with(More now) {
    return with(seq, clockMs, now);
  }

  /** The same as the answer to another check, at another time. */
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
