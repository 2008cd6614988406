package io.vedette.store.type.list;

import io.vedette.store.keyspace.value.PackedLimits;

/**
 * The limit set by {@code list-max-listpack-size}. A positive value counts elements, and -1 to -5
 * mean 4, 8, 16, 32 and 64 KiB.
 *
 * @param bytes the maximum size of a listpack
 * @param elements the maximum number of elements in a listpack
 */
record ListLimit(long bytes, long elements) {
  /** The size limit that also applies when the setting counts elements. */
  private static final long COUNTED_BYTES = 8192;

  private static final int SMALLEST = 4096;
  private static final int LARGEST_STEP = 5;

  static ListLimit of(PackedLimits limits) {
    long size = limits.listMaxListpackSize;
    if (size >= 0) {
      return new ListLimit(COUNTED_BYTES, Math.max(1, size));
    }
    int step = (int) Math.min(LARGEST_STEP, -size);
    return new ListLimit((long) SMALLEST << step - 1, Long.MAX_VALUE);
  }

  boolean allows(long listpackBytes, long count) {
    return listpackBytes <= bytes && count <= elements;
  }

  /** Whether a list that has shrunk to this size, half the limit or less, becomes one listpack. */
  boolean allowsRepacking(long listpackBytes, long count) {
    return elements == Long.MAX_VALUE ? listpackBytes <= bytes / 2 : count <= elements / 2;
  }
}
