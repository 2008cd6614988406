package io.vedette.backup.archive;

import io.vedette.backup.archive.catalog.ShardReplay;
import io.vedette.backup.archive.catalog.StreamRun;
import io.vedette.backup.archive.catalog.StreamSegment;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Continues each stream from the segment that was copied last, without listing the earlier ones.
 * Thread-safe.
 */
final class SegmentCursors {
  /** A part of a directory's listing. It is never empty. */
  private record Cursor(String directory, List<StreamSegment> segments) {}

  private final SegmentFiles files;
  private final Map<String, Cursor> byHistory = new ConcurrentHashMap<>();

  SegmentCursors(SegmentFiles files) {
    this.files = files;
  }

  /**
   * Returns a range of a stream if it follows the cursor. An empty result does not prove a gap: a
   * new hour, a merged segment and an offset with one more digit all need a full listing.
   */
  Optional<ShardReplay.Part> find(String history, long from, long to) throws IOException {
    Cursor cursor = byHistory.remove(history);
    if (cursor == null || from >= to) {
      return Optional.empty();
    }
    String start = Long.toString(cursor.segments.getFirst().from());
    List<StreamSegment> segments =
        files.listAfter(cursor.directory, history, start).stream()
            .filter(segment -> segment.to() > from)
            .toList();
    for (StreamRun run : SegmentFiles.runsOf(cursor.directory, segments)) {
      if (run.from() <= from && to <= run.to()) {
        byHistory.put(history, new Cursor(cursor.directory, segments));
        return Optional.of(new ShardReplay.Part(run, from, to));
      }
    }
    return Optional.empty();
  }

  /** Copies a part with about one full segment in memory, and moves the cursor to its end. */
  void copy(ShardReplay.Part part, OutputStream to) throws IOException {
    StreamRun run = part.run();
    Cursor cursor = byHistory.remove(run.history());
    List<StreamSegment> known = cursor == null ? List.of() : cursor.segments;
    files
        .copy(part, known, SegmentFiles.MAX_SEGMENT_BYTES, to)
        .ifPresent(
            last -> byHistory.put(run.history(), new Cursor(run.directory(), List.of(last))));
  }
}
