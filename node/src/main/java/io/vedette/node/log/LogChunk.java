package io.vedette.node.log;

import io.vedette.offheap.PagedBytes;

/** A piece of a {@link ReplicationLog}: a range of an array or of a large value. */
final class LogChunk {
  final byte[] bytes;
  final PagedBytes pages;

  /** The index at which the chunk starts in its array or value. */
  final int from;

  /** The log offset of the chunk's first byte. */
  long start;

  /**
   * The position of the chunk's end in the {@link BacklogBudget}. Set once another chunk follows
   * this one.
   */
  long budgetPosition;

  int length;
  LogChunk next;
  boolean mayBeReused = true;

  /** Whether a later chunk uses the rest of the array. */
  boolean sharesArray;

  LogChunk(byte[] bytes, PagedBytes pages, int from, long start) {
    this.bytes = bytes;
    this.pages = pages;
    this.from = from;
    this.start = start;
  }

  long end() {
    return start + length;
  }

  int room() {
    return bytes.length - from - length;
  }
}
