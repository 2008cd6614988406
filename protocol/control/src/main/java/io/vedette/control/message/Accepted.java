package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.TopologyVersion;

/**
 * A sentinel's reply to the leader's {@link Propose}, sent after the decision is on disk.
 *
 * @param version the version of the proposal
 * @param granted false while the sender has promised a lease to a master that the proposal
 *     replaces, and always if the sender's epoch is higher
 * @param epoch the sender's current epoch
 */
public record Accepted(Endpoint from, TopologyVersion version, boolean granted, long epoch)
    implements ToSentinel {}
