package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.FeatureLevel;

/**
 * Answers a {@link HealthCheck} for a copy that cannot load its files. The copy still counts as
 * down. Sent only from {@link FeatureLevel#RELEASE_0_9}.
 */
public record FilesDamaged(Endpoint from, String shard, String node) implements ToSentinel {}
