package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.FeatureLevel;

/**
 * Tells a replica which script is making its master hand over. The replication stream cannot carry
 * that during a script. Sent only from {@link FeatureLevel#RELEASE_0_9}.
 *
 * @param node the master's node
 * @param script the script's SHA or the function's name
 */
public record OverdueScript(Endpoint from, String shard, String node, String script)
    implements ToMember {}
