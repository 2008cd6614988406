package io.vedette.store.keyspace;

/**
 * Recycles the arrays of evicted or replaced entries for new entries. In a full cache, or when
 * values are overwritten, entries of similar sizes are created and dropped at the same rate. Reuse
 * then avoids most garbage collections, which would have to traverse all live data.
 */
final class EntryArrayPool {
  /**
   * The largest array that is pooled. It fits a 1 kB value and its key. Larger arrays are rarer and
   * costly to retain.
   */
  static final int MAX_BYTES = 1200;

  /** The maximum number of arrays per length, which limits the pool to 6 MiB. */
  private static final int KEPT = 8;

  private final byte[][] arrays = new byte[(MAX_BYTES + 1) * KEPT][];
  private final byte[] counts = new byte[MAX_BYTES + 1];

  /** Adds an entry's array to the pool. No other reference to it may remain. */
  void recycle(Object entry) {
    if (entry instanceof byte[] array && array.length <= MAX_BYTES && counts[array.length] < KEPT) {
      arrays[array.length * KEPT + counts[array.length]++] = array;
    }
  }

  /** An array of exactly this length with any content, or null. */
  byte[] take(int length) {
    if (length > MAX_BYTES || counts[length] == 0) {
      return null;
    }
    int at = length * KEPT + --counts[length];
    byte[] array = arrays[at];
    arrays[at] = null;
    return array;
  }
}
