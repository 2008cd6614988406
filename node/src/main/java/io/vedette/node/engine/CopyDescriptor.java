package io.vedette.node.engine;

import java.nio.file.Path;

/**
 * Where a copy is.
 *
 * @param directory of its files at its start
 * @param port that it is known by
 * @param isMember whether it belongs to a cluster, whose sentinels decide its role
 */
public record CopyDescriptor(Path directory, int port, boolean isMember) {}
