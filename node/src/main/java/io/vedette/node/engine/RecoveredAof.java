package io.vedette.node.engine;

import io.vedette.protocol.aof.AofManifest;

/**
 * Describes the append-only file that was loaded, so that appending can continue.
 *
 * @param manifest names the files
 * @param validBytes the valid length of the last incremental file; 0 if there is none
 * @param baseBytes size of the base; 0 if there is none
 * @param incrementBytes the total size of the incremental files
 * @param checksummed whether the last incremental file has Vedette's checksums and can be appended
 *     to
 */
public record RecoveredAof(
    AofManifest manifest,
    long validBytes,
    long baseBytes,
    long incrementBytes,
    boolean checksummed) {}
