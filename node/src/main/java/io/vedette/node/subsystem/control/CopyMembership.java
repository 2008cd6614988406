package io.vedette.node.subsystem.control;

import io.vedette.control.message.Published;
import io.vedette.control.wire.PeerAuthentication;
import io.vedette.control.wire.SettingsReplication;
import io.vedette.protocol.topology.Endpoint;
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
