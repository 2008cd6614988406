package io.vedette.node.engine;

/** Frees memory before a command adds data. Confined to the shard's thread. */
public interface EvictionHook {
  /** Makes room before a command, as far as time allows. */
  void evictIfNeeded();

  /** Makes sure of the heap for a command of so many bytes. */
  void ensureHeapFor(int commandBytes);
}
