package io.vedette.node.engine;

import java.nio.file.Path;

/**
 * The location of a shard copy and whether it belongs to a cluster.
 *
 * @param directory its data directory at startup
 * @param port the port that it announces
 * @param isMember whether it belongs to a cluster, whose sentinels decide its role
 */
public record CopyDescriptor(Path directory, int port, boolean isMember) {}
