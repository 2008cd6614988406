package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;

/**
 * A shard copy's reply to {@link Fence}, sent by its node to the sentinel leader.
 *
 * @param epoch the highest epoch that the copy has promised; if it is higher than {@code asked},
 *     the fence was rejected
 * @param asked the epoch of the fence request
 * @param priority {@code replica-priority}; a copy with priority 0 is never promoted
 */
public record FenceAck(
    Endpoint from,
    String shard,
    String node,
    long incarnation,
    long epoch,
    long asked,
    CopyRole role,
    ReplicationProgress progress,
    int priority)
    implements ToSentinel {}
