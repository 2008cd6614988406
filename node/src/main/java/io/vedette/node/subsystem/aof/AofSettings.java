package io.vedette.node.subsystem.aof;

import java.nio.file.Path;

/**
 * The current append-only file settings. A changed value takes effect at its next use. Confined to
 * the shard's thread.
 */
public final class AofSettings {
  /** {@code dir}/{@code appenddirname}; never changes. */
  public final Path directory;

  /** {@code appendfilename}: the prefix of all file names; never changes. */
  public final String fileName;

  /** {@code appendonly}. */
  public boolean enabled;

  /** {@code appendfsync}. */
  public FsyncPolicy policy = AofDirectives.APPENDFSYNC.defaultValue();

  /** Whether the write confirmation policy overrides the configured {@code appendfsync}. */
  boolean isForConfirmations;

  /** Whether the settings and the feature level call for an {@link FsyncPromise}. */
  boolean acknowledgesOnlyFsynced;

  /** Whether the write confirmation policy needs an fsync. */
  boolean confirmsOnDisk;

  /**
   * Whether writes are refused instead of held while the disk hangs. In a cluster, a held write
   * would block the reads behind it on a proxy's shared connection.
   */
  boolean refusesWhileHung;

  /** {@code no-appendfsync-on-rewrite}: suspends the fsync policy during a snapshot. */
  public boolean skipsFsyncWhileSaving;

  /** {@code auto-aof-rewrite-percentage}; 0 disables automatic rewrites. */
  public int rewritePercentage = AofDirectives.AUTO_AOF_REWRITE_PERCENTAGE.defaultValue();

  /** {@code auto-aof-rewrite-min-size}. */
  public long rewriteMinBytes = AofDirectives.AUTO_AOF_REWRITE_MIN_SIZE.defaultValue();

  /** {@code aof-timestamp-enabled}. */
  public boolean timestamps;

  public AofSettings(Path directory, String fileName) {
    this.directory = directory;
    this.fileName = fileName;
  }
}
