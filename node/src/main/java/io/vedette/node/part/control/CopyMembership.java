package io.vedette.node.part.control;

import io.vedette.protocol.message.Published;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.wire.PeerAuthentication;
import io.vedette.protocol.wire.SettingsReplication;
import java.util.function.BiConsumer;

/**
 * A copy's place in a cluster.
 *
 * @param sentinels how many there are
 * @param peers hands a message to the node at a control address, if that takes it
 * @param users of the whole database
 * @param admission tells who else belongs to the cluster
 */
public record CopyMembership(
    String shard,
    NodeIdentity node,
    int sentinels,
    HeartbeatResponders outbox,
    BiConsumer<Endpoint, Published> peers,
    SettingsReplication users,
    PeerAuthentication admission) {}
