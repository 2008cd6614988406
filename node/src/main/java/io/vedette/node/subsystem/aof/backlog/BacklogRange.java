package io.vedette.node.subsystem.aof.backlog;

import java.nio.file.Path;

/**
 * A range of the replication stream to read from the incremental AOF files.
 *
 * @param reader identifies the reader in its events
 * @param directory {@code dir}/{@code appenddirname}
 * @param fileName {@code appendfilename}
 * @param from offset of the first byte
 * @param to offset after the last byte, which is in the files already
 */
public record BacklogRange(long reader, Path directory, String fileName, long from, long to) {}
