package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.TopologyVersion;

/**
 * The reply to {@link CatchUp}, sent to the leader by the node that hosts the target master.
 *
 * @param node the node's name
 * @param incarnation the incarnation of the node's process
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
