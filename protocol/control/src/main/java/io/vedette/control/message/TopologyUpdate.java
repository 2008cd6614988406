package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;

/**
 * Delivers a committed topology, which a majority of sentinels has had on disk. Sentinels send it
 * to nodes, proxies and each other. A node that has a newer topology replies with that one, so that
 * sentinels can recover theirs.
 */
public record TopologyUpdate(Endpoint from, Topology topology) implements ToSentinel, ToMember {}
