package io.vedette.control.lease;

import io.vedette.control.message.Fence;
import io.vedette.control.message.LeaseGrant;
import io.vedette.control.message.LeaseRequest;
import io.vedette.control.message.LeaseRequest.Appointment;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.Voters;
import java.util.Optional;

/**
 * Grants a {@link ReplicaLease} to the master that a replica follows, and delays the replica's part
 * in a failover until its grants have expired.
 *
 * <p>A restart erases both the fence and the grants. A process therefore grants only after a
 * topology has recorded it, which ends every earlier election. It also assumes that its predecessor
 * made a grant just before it stopped.
 *
 * <p>Times are those of the monotonic clock, because a jump must not shorten a promise. Not
 * thread-safe.
 */
public final class ReplicaLeaseGrantor {
  private final Endpoint control;
  private final String node;
  private final long incarnation;

  /** The master to which this process may grant; empty if there is none. */
  private Optional<Appointment> master = Optional.empty();

  private long promisedUntilMs;

  public ReplicaLeaseGrantor(Endpoint control, String node, long incarnation, long nowMs) {
    this.control = control;
    this.node = node;
    this.incarnation = incarnation;
    this.promisedUntilMs = nowMs + ReplicaLease.DURATION_MS;
  }

  /** Takes the master from a committed topology. */
  public void follow(Topology topology, String shardName) {
    master =
        topology
            .shard(shardName)
            .filter(
                it -> it.voters().current().getOrDefault(node, Voters.NO_PROCESS) == incarnation)
            .map(it -> Appointment.of(topology, it));
  }

  /**
   * Returns the grant; empty if the request is refused.
   *
   * @param promisedEpoch the highest epoch of any topology or fence that the copy obeys
   */
  public Optional<LeaseGrant> tryGrant(LeaseRequest request, long promisedEpoch, long nowMs) {
    Appointment asking = request.appointment();
    if (!master.equals(Optional.of(asking)) || asking.epoch() != promisedEpoch) {
      return Optional.empty();
    }
    promisedUntilMs = nowMs + ReplicaLease.DURATION_MS;
    return Optional.of(new LeaseGrant(control, node, asking, request.sentMs()));
  }

  /** Returns whether the copy may answer the fence. The sentinel repeats it until then. */
  public boolean mayAnswer(Fence fence, long nowMs) {
    return !fence.mayMasterServe() || nowMs >= promisedUntilMs;
  }
}
