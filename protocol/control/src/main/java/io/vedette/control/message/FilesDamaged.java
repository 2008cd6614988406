package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;

/**
 * Answers a {@link HealthCheck} for a copy that cannot load its files. The copy still counts as
 * down.
 */
public record FilesDamaged(Endpoint from, String shard, String node) implements ToSentinel {}
