package io.vedette.store.keyspace.layout;

import java.lang.management.ManagementFactory;

/**
 * Computes how much heap a large object occupies under ZGC. Objects up to an eighth of a page share
 * that page. A larger object gets whole multiples of 2 MiB, and the remainder is wasted.
 *
 * @param maxSharedBytes the size of the largest object that shares its page with others
 */
public record HeapLayout(long maxSharedBytes) {
  private static final int ARRAY_HEADER_BYTES = 12;
  private static final long SMALL_PAGE_BYTES = 2L << 20;
  private static final long MAX_MEDIUM_PAGE_BYTES = 32L << 20;
  private static final int MIN_MEDIUM_PAGES = 32;
  private static final int MIN_OBJECTS_PER_PAGE = 8;

  /** Objects up to this size share a page in every heap. */
  static final long ALWAYS_SHARED_BYTES = SMALL_PAGE_BYTES / MIN_OBJECTS_PER_PAGE;

  /** Defers the query for the collector, which loads many classes, until an object is large. */
  private static final class OfThisProcess {
    static final HeapLayout LAYOUT =
        usesZgc() ? ofZgc(Runtime.getRuntime().maxMemory()) : new HeapLayout(Long.MAX_VALUE);

    private static boolean usesZgc() {
      return ManagementFactory.getGarbageCollectorMXBeans().stream()
          .anyMatch(collector -> collector.getName().startsWith("ZGC"));
    }
  }

  /**
   * Returns the layout of this JVM. With another collector, objects count as their size, so tests
   * and simulations do not depend on the heap size.
   */
  static HeapLayout ofThisProcess() {
    return OfThisProcess.LAYOUT;
  }

  /** Returns the layout of a ZGC heap with this maximum size. */
  static HeapLayout ofZgc(long heapBytes) {
    return new HeapLayout(mediumPageBytes(heapBytes) / MIN_OBJECTS_PER_PAGE);
  }

  /** Returns the size of the largest shared page in a ZGC heap with this maximum size. */
  public static long mediumPageBytes(long heapBytes) {
    return Long.highestOneBit(
        Math.clamp(heapBytes / MIN_MEDIUM_PAGES, SMALL_PAGE_BYTES, MAX_MEDIUM_PAGE_BYTES));
  }

  long occupiedBytes(long objectBytes) {
    return objectBytes <= maxSharedBytes
        ? objectBytes
        : objectBytes + SMALL_PAGE_BYTES - 1 & -SMALL_PAGE_BYTES;
  }

  /**
   * Returns the heap size of a byte array with compact object headers, including the unused
   * remainder of pages that a large array does not share.
   */
  public static long arrayBytes(int length) {
    long bytes = ARRAY_HEADER_BYTES + 7L + length & ~7L;
    return bytes <= ALWAYS_SHARED_BYTES ? bytes : ofThisProcess().occupiedBytes(bytes);
  }
}
