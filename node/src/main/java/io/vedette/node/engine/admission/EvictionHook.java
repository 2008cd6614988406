package io.vedette.node.engine.admission;

/** Frees memory before a command runs. Confined to the shard's thread. */
public interface EvictionHook {
  /** Evicts keys before a command that may write, for as long as the eviction tenacity allows. */
  void evictIfNeeded();

  /** Evicts keys before a read-only command. */
  void evictBeforeRead();

  /**
   * Continues after {@link #evictIfNeeded} if the command needs memory and the heap is nearly full.
   */
  void evictBeforeWrite();

  /** Checks that there is memory for a command of this size; if not, the copy counts as full. */
  void ensureHeapFor(int commandBytes);

  /** Reserves memory for buffers until {@link #release}; returns false if it is not free. */
  boolean tryReserve(long bytes);

  void release(long bytes);
}
