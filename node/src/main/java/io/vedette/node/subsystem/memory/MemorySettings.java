package io.vedette.node.subsystem.memory;

/** The current memory settings. Confined to the shard's thread. */
public final class MemorySettings {
  /** {@code maxmemory}; 0: none. */
  public long maxBytes;

  /** {@code maxmemory-eviction-tenacity}. */
  public int tenacity;

  /** {@code replica-ignore-maxmemory}: a replica leaves evictions to its master. */
  public boolean replicaIgnores;

  /** {@code lazyfree-lazy-eviction}: propagates evictions as UNLINK instead of DEL. */
  public boolean unlinks;

  /** {@code maxmemory-clients} in bytes; 0: none. */
  public long maxClientBytes;
}
