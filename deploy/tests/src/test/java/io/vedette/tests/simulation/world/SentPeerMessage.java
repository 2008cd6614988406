package io.vedette.tests.simulation.world;

import io.vedette.node.subsystem.transaction.message.PeerMessage;
import io.vedette.protocol.topology.Endpoint;

/**
 * A message of two-phase commit, as the message of a {@link ProtocolEvent}.
 *
 * @param to the port of the receiving copy
 * @param isFirst whether it may have waited for its connection's handshake
 */
public record SentPeerMessage(PeerMessage message, Endpoint to, boolean isFirst) {}
