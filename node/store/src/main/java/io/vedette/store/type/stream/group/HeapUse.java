package io.vedette.store.type.stream.group;

/** A running total of the heap usage of several structures, which avoids traversing them. */
final class HeapUse {
  private long bytes;

  HeapUse(long bytes) {
    this.bytes = bytes;
  }

  /** Adds a size change in bytes, which may be negative. */
  void add(long more) {
    bytes += more;
  }

  long bytes() {
    return bytes;
  }
}
