package io.vedette.backup.archive;

import io.vedette.backup.archive.catalog.StreamPosition;
import java.io.IOException;
import java.util.Arrays;

/** Collects the bytes of one history and stores them as segments. Not thread-safe. */
final class SegmentBuffer {
  private static final byte[] EMPTY = {};

  private final ArchiveFiles files;
  private final String shard;
  private final String history;
  private byte[] bytes = EMPTY;
  private int length;
  private long storedOffset;

  SegmentBuffer(ArchiveFiles files, String shard, StreamPosition start) {
    this.files = files;
    this.shard = shard;
    this.history = start.history();
    this.storedOffset = start.offset();
  }

  long storedOffset() {
    return storedOffset;
  }

  /** Appends all bytes or, if the buffer is full and cannot be stored, none. */
  void append(byte[] more, int count, int maxBytes) throws IOException {
    if (length + count > maxBytes) {
      store();
    }
    if (length + count > bytes.length) {
      int needed = length + count;
      bytes = Arrays.copyOf(bytes, Math.max(needed, Math.min(2 * needed, maxBytes)));
    }
    System.arraycopy(more, 0, bytes, length, count);
    length += count;
  }

  void store() throws IOException {
    if (length > 0) {
      files.writeSegment(shard, history, storedOffset, bytes, length);
      storedOffset += length;
      // A busy shard reuses its array, and a quiet one returns it.
      bytes = length < bytes.length / 4 ? EMPTY : bytes;
      length = 0;
    }
  }
}
