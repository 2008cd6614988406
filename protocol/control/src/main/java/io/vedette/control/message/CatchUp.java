package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.TopologyVersion;

/**
 * Asks the target master of a slot migration to catch up with the source. The sentinel leader sends
 * it after fencing the source master, so no writes follow the given offset. The target replies with
 * {@link CaughtUp} once it and enough replicas for a majority have the source's stream up to that
 * offset.
 *
 * @param shard the target shard
 * @param move identifies the migration; see {@link io.vedette.protocol.topology.SlotMove#since}
 * @param epoch the leader's epoch. Until a topology appoints the source's master in this epoch or a
 *     later one, the target may become the owner of the slots at any moment and must not drop any
 *     of their keys
 * @param replicationId the replication id of the source's stream
 * @param offset the offset to reach in that stream
 */
public record CatchUp(
    Endpoint from,
    String shard,
    TopologyVersion move,
    long epoch,
    String replicationId,
    long offset)
    implements ToMember {}
