package io.vedette.backup.archive;

import io.vedette.backup.ParallelRequests;
import io.vedette.backup.archive.catalog.StreamSegment;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Merges the small segments of past hours, so that a restore needs few requests.
 *
 * <p>One pass writes the merged segment, and a later pass verifies it and deletes the segments that
 * it contains. A concurrent listing therefore sees one or the other, and a crash loses nothing.
 */
final class SegmentMerger {
  private static final String ACTIVITY = "merge old segments";
  private static final long INTERVAL_MS = 300_000;

  /** Fewer segments are not worth copying. */
  private static final int MIN_MERGED_SEGMENTS = 8;

  private final ArchiveFiles files;
  private final ArchiveHealth health;

  /** The hour directories in which nothing is left to do. */
  private final Set<String> finished = new HashSet<>();

  SegmentMerger(ArchiveFiles files, ArchiveHealth health) {
    this.files = files;
    this.health = health;
  }

  void run() throws InterruptedException {
    while (true) {
      try {
        runPass(System.currentTimeMillis());
        health.onSuccess(ACTIVITY);
      } catch (IOException | RuntimeException | OutOfMemoryError e) {
        health.onFailure(ACTIVITY, e);
      }
      Thread.sleep(INTERVAL_MS);
    }
  }

  void runPass(long nowMs) throws IOException {
    List<ArchiveFiles.SegmentDirectory> hours = files.segmentDirectories();
    finished.retainAll(
        hours.stream().map(ArchiveFiles.SegmentDirectory::path).collect(Collectors.toSet()));
    for (ArchiveFiles.SegmentDirectory hour : hours) {
      try {
        if (hour.endMs() <= nowMs && !finished.contains(hour.path()) && !merge(hour)) {
          finished.add(hour.path());
        }
      } catch (NoSuchFileException _) {
        // Retention or another archiver has deleted a segment. The next pass lists them again.
      } catch (SegmentFiles.DamagedSegmentException e) {
        health.log("Cannot " + ACTIVITY + ": " + e.getMessage());
        finished.add(hour.path());
      }
    }
  }

  /** Returns whether it has written a segment. */
  private boolean merge(ArchiveFiles.SegmentDirectory hour) throws IOException {
    List<StreamSegment> all = files.segments.list(hour.path(), hour.history());
    List<StreamSegment> outer = SegmentFiles.outermost(all);
    for (int i = 0, at = 0; i < outer.size(); i++) {
      int first = ++at;
      while (at < all.size() && all.get(at).to() <= outer.get(i).to()) {
        at++;
      }
      deleteContained(outer.get(i), all.subList(first, at));
    }
    boolean hasWritten = false;
    for (List<StreamSegment> group : groups(outer)) {
      if (group.size() >= MIN_MERGED_SEGMENTS) {
        long from = group.getFirst().from();
        long to = group.getLast().to();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream((int) (to - from));
        files.segments.copy(
            group, new AtomicLong(from), to, ParallelRequests.MAX_IN_BACKGROUND, bytes);
        files.segments.write(hour.path(), from, bytes.toByteArray(), bytes.size());
        hasWritten = true;
      }
    }
    return hasWritten;
  }

  private void deleteContained(StreamSegment outer, List<StreamSegment> contained)
      throws IOException {
    if (!contained.isEmpty()) {
      files.segments.read(outer).orElseThrow(() -> new SegmentFiles.DamagedSegmentException(outer));
      files.segments.delete(contained);
    }
  }

  /** Splits the segments at holes, and wherever a merged segment would become too large. */
  private static List<List<StreamSegment>> groups(List<StreamSegment> segments) {
    List<List<StreamSegment>> groups = new ArrayList<>();
    for (StreamSegment segment : segments) {
      if (groups.isEmpty()
          || segment.from() > groups.getLast().getLast().to()
          || segment.to() - groups.getLast().getFirst().from() > SegmentFiles.MAX_SEGMENT_BYTES) {
        groups.add(new ArrayList<>());
      }
      groups.getLast().add(segment);
    }
    return groups;
  }
}
