package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.TopologyVersion;

/**
 * Leader to the master that gets slots: answer {@link CaughtUp} as soon as everything of the former
 * owner's stream up to an offset is here, and with as many replicas as make a majority. The former
 * owner is sealed, so nothing comes after that.
 *
 * @param shard that gets the slots
 * @param move names them, see {@link io.vedette.protocol.topology.SlotMove#since}
 * @param epoch of the sender's leadership. Until a topology appoints the former owner's master in
 *     this epoch or a later one, the slots may become the receiver's at any moment: it must not
 *     give up any of their keys
 * @param replicationId of the former owner's stream
 * @param offset in it
 */
public record CatchUp(
    Endpoint from,
    String shard,
    TopologyVersion move,
    long epoch,
    String replicationId,
    long offset)
    implements ToMember {}
