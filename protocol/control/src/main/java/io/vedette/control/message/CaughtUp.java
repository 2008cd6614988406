package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.TopologyVersion;

/**
 * Node to the leader, for the copy that gets slots: the answer to {@link CatchUp}.
 *
 * @param node name of the node
 * @param incarnation of the node's process
 */
public record CaughtUp(
    Endpoint from,
    String shard,
    String node,
    long incarnation,
    TopologyVersion move,
    String replicationId,
    long offset)
    implements ToSentinel {}
