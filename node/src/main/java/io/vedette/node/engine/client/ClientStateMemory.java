package io.vedette.node.engine.client;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Sums the memory of what clients register with a shard copy beside its data, such as subscriptions
 * and tracked keys. Confined to the shard's thread.
 */
public final class ClientStateMemory {
  private final List<LongSupplier> sources = new ArrayList<>();
  private long maxCacheBytes = Long.MAX_VALUE;

  /** Adds a structure, which must know its size without being traversed. */
  public void register(LongSupplier bytes) {
    sources.add(bytes);
  }

  public long bytes() {
    long bytes = 0;
    for (int i = 0; i < sources.size(); i++) {
      bytes += sources.get(i).getAsLong();
    }
    return bytes;
  }

  /**
   * Returns the memory limit for a cache that grows with reads and can drop entries at any time,
   * such as the tracking table.
   */
  public long maxCacheBytes() {
    return maxCacheBytes;
  }

  public void setMaxCacheBytes(long bytes) {
    maxCacheBytes = bytes;
  }
}
