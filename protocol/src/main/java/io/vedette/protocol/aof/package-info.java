/**
 * The format of the append-only file (AOF), which is Redis 7's multi-part AOF. Start with {@link
 * io.vedette.protocol.aof.AofManifest}, which lists the files, and {@link
 * io.vedette.protocol.aof.AofScanner}, which reads and verifies an incremental file.
 *
 * <p>An incremental file contains the replication stream byte for byte, with annotation lines
 * ({@link io.vedette.protocol.aof.AofAnnotation}) between commands. Redis skips these lines.
 * Vedette uses them to record replication offsets and a checksum of each written block. The
 * checksums detect corruption on disk and distinguish it from a torn write after a power loss.
 */
package io.vedette.protocol.aof;
