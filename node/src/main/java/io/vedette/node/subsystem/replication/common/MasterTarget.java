package io.vedette.node.subsystem.replication.common;

import io.vedette.protocol.topology.Endpoint;

/**
 * The parameters of one link to a master.
 *
 * @param number marks the events of the link
 * @param psyncId history to continue, or {@link PsyncDecision#NO_HISTORY}
 * @param psyncOffset byte wanted next, counted from 1; -1 without a history
 * @param takeOver ask the other copy to become the master first, as FAILOVER does
 * @param timeoutMs silence after which the master counts as gone, {@code repl-timeout}
 */
public record MasterTarget(
    int number,
    Endpoint master,
    HandshakeSettings settings,
    String psyncId,
    long psyncOffset,
    boolean takeOver,
    long timeoutMs) {}
