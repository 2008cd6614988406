package io.vedette.node.subsystem.control;

import io.vedette.control.message.ToMember;
import io.vedette.control.wire.PeerAuthentication;
import io.vedette.control.wire.SettingsReplication;
import io.vedette.node.subsystem.control.endpoint.EndpointDirectory;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.RedisVersion;
import java.util.function.BiConsumer;

/**
 * Describes a shard copy's membership in a cluster.
 *
 * @param sentinels the number of sentinels
 * @param peers sends a message to the node at a control address, best effort
 * @param users replicates the database-wide users
 * @param admission authenticates other cluster members
 * @param directory shared by all copies of the node
 * @param defaultVersion the Redis version that the database reports unless a directive sets it
 */
public record CopyMembership(
    String shard,
    NodeIdentity node,
    int sentinels,
    HeartbeatResponders outbox,
    BiConsumer<Endpoint, ToMember> peers,
    SettingsReplication users,
    PeerAuthentication admission,
    EndpointDirectory directory,
    RedisVersion defaultVersion) {}
