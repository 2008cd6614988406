package io.vedette.backup.archive.catalog;

/**
 * A stored part of a replication stream. It can begin and end in the middle of a command.
 *
 * @param file the path in the archive
 * @param to the offset after the last byte
 */
public record StreamSegment(String file, String history, long from, long to, long crc32c) {}
