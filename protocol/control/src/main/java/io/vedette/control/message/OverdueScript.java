package io.vedette.control.message;

import io.vedette.protocol.topology.Endpoint;

/**
 * Tells a replica which script is making its master hand over. The replication stream cannot carry
 * that during a script.
 *
 * @param node the master's node
 * @param script the script's SHA or the function's name
 */
public record OverdueScript(Endpoint from, String shard, String node, String script)
    implements ToMember {}
