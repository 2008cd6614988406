package io.vedette.store.keyspace;

/**
 * Recycles the arrays of evicted or replaced entries for new entries. In a full cache, or when
 * values are overwritten, entries of similar sizes are created and dropped at the same rate. Reuse
 * then avoids most garbage collections, which would have to traverse all live data.
 */
final class EntryArrayPool {
  /** Room for a value of 1 kB with its key; longer ones are rarer, and dear to keep. */
  static final int MAX_BYTES = 1200;

  /** Of each length; all together hold 6 MiB at most. */
  private static final int KEPT = 8;

  private final byte[][] arrays = new byte[(MAX_BYTES + 1) * KEPT][];
  private final byte[] counts = new byte[MAX_BYTES + 1];

  /** Takes what nobody refers to any more. */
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
