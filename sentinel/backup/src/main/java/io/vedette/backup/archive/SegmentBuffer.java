package io.vedette.backup.archive;

import io.vedette.backup.archive.catalog.StreamPosition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Collects the bytes of one history and stores them as segments. Not thread-safe.
 *
 * <p>Small segments repeat their predecessors: every second one contains the previous one, every
 * fourth one the previous three, and so on. That costs no extra upload, and a restore reads only
 * the outermost ones, even before the {@link SegmentMerger} has run.
 */
final class SegmentBuffer {
  private static final byte[] EMPTY = {};
  private static final int MAX_REPEATING_BYTES = 64 << 10;

  private final ArchiveFiles files;
  private final String shard;
  private final String history;

  /** Where the stored segments that are still in the buffer begin. */
  private final List<Integer> starts = new ArrayList<>();

  private byte[] bytes = EMPTY;
  private int length;

  /** How many bytes at the beginning of the buffer are stored. */
  private int storedBytes;

  private long firstOffset;

  SegmentBuffer(ArchiveFiles files, String shard, StreamPosition start) {
    this.files = files;
    this.shard = shard;
    this.history = start.history();
    this.firstOffset = start.offset();
  }

  long storedOffset() {
    return firstOffset + storedBytes;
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
    if (length == storedBytes) {
      return;
    }
    boolean isSmall = length <= MAX_REPEATING_BYTES;
    int repeated = isSmall ? Integer.lowestOneBit(starts.size() + 1) - 1 : 0;
    int start = repeated == 0 ? storedBytes : starts.get(starts.size() - repeated);
    byte[] segment = start == 0 ? bytes : Arrays.copyOfRange(bytes, start, length);
    files.writeSegment(shard, history, firstOffset + start, segment, length - start);
    starts.add(storedBytes);
    storedBytes = length;
    if (!isSmall) {
      // Reuse the array for a busy shard, and free it for a quiet one.
      bytes = length < bytes.length / 4 ? EMPTY : bytes;
      firstOffset += length;
      length = 0;
      storedBytes = 0;
      starts.clear();
    } else if (bytes.length > 2 * MAX_REPEATING_BYTES) {
      bytes = Arrays.copyOf(bytes, length);
    }
  }
}
