package io.vedette.backup.archive;

import io.vedette.backup.ParallelRequests;
import io.vedette.backup.archive.catalog.ShardReplay;
import io.vedette.backup.archive.catalog.StreamRun;
import io.vedette.backup.archive.catalog.StreamSegment;
import io.vedette.backup.storage.BackupStorage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Writes, lists and reads the segments in the hour directories of {@link ArchiveFiles}. A segment
 * is compressed with gzip, unless an earlier release wrote it. Thread-safe.
 */
final class SegmentFiles {
  static final int MAX_SEGMENT_BYTES = 4 << 20;

  private static final String GZIP = ".gz";
  private static final int BUFFER_BYTES = 8 << 10;
  private static final Pattern NAME =
      Pattern.compile("(\\d{1,18})-(\\d{1,18})-(\\p{XDigit}{1,8})(\\.gz)?");

  private final BackupStorage destination;

  SegmentFiles(BackupStorage destination) {
    this.destination = destination;
  }

  void write(String directory, long from, byte[] bytes, int length) throws IOException {
    String name = from + "-" + (from + length) + "-" + Long.toHexString(crc32c(bytes, length));
    try (BackupStorage.Upload upload = destination.create(directory + name + GZIP);
        FastGzip gzip = new FastGzip(upload)) {
      gzip.write(bytes, 0, length);
      gzip.finish();
      upload.commit();
    }
  }

  private static final class FastGzip extends GZIPOutputStream {
    FastGzip(OutputStream out) throws IOException {
      super(out, BUFFER_BYTES);
      def.setLevel(Deflater.BEST_SPEED);
    }

    /** Only frees the native memory, because a failed upload must not be written again. */
    @Override
    public void close() {
      def.end();
    }
  }

  /** Returns a segment's bytes; empty if it is damaged. */
  Optional<byte[]> read(StreamSegment segment) throws IOException {
    byte[] bytes = destination.read(segment.file());
    long length = segment.to() - segment.from();
    if (segment.file().endsWith(GZIP)) {
      try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes), BUFFER_BYTES)) {
        bytes = in.readNBytes(Math.clamp(length, 0, MAX_SEGMENT_BYTES));
      } catch (IOException _) {
        return Optional.empty();
      }
    }
    return Optional.of(bytes)
        .filter(all -> all.length == length && crc32c(all, all.length) == segment.crc32c());
  }

  private static long crc32c(byte[] bytes, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, length);
    return crc.getValue();
  }

  void delete(List<StreamSegment> segments) throws IOException {
    ParallelRequests.run(
        segments,
        ParallelRequests.MAX_IN_BACKGROUND,
        segment -> {
          destination.delete(segment.file());
          return segment;
        },
        (_, _) -> {});
  }

  /**
   * Returns the segments in a directory by first offset. A segment precedes those that it contains.
   */
  List<StreamSegment> list(String directory, String history) throws IOException {
    return listAfter(directory, history, "");
  }

  /** Returns the segments of a {@link #list} whose names sort after a text. */
  List<StreamSegment> listAfter(String directory, String history, String start) throws IOException {
    List<StreamSegment> segments = new ArrayList<>();
    for (String name : destination.directory(directory).sizesAfter(start).keySet()) {
      Matcher parts = NAME.matcher(name);
      if (parts.matches()) {
        segments.add(
            new StreamSegment(
                directory + name,
                history,
                Long.parseLong(parts.group(1)),
                Long.parseLong(parts.group(2)),
                Long.parseLong(parts.group(3), 16)));
      }
    }
    segments.sort(
        Comparator.comparingLong(StreamSegment::from).thenComparingLong(segment -> -segment.to()));
    return segments;
  }

  /** Returns the segments of a {@link #list} that no earlier one contains. */
  static List<StreamSegment> outermost(List<StreamSegment> segments) {
    List<StreamSegment> outer = new ArrayList<>();
    for (StreamSegment segment : segments) {
      if (outer.isEmpty() || segment.to() > outer.getLast().to()) {
        outer.add(segment);
      }
    }
    return outer;
  }

  /** Returns the ranges that the segments in a directory cover. */
  List<StreamRun> runs(String directory, String history) throws IOException {
    return runsOf(directory, list(directory, history));
  }

  static List<StreamRun> runsOf(String directory, List<StreamSegment> segments) {
    List<StreamRun> runs = new ArrayList<>();
    for (StreamSegment segment : outermost(segments)) {
      boolean continues = !runs.isEmpty() && segment.from() <= runs.getLast().to();
      long from = continues ? runs.removeLast().from() : segment.from();
      runs.add(new StreamRun(directory, segment.history(), from, segment.to()));
    }
    return runs;
  }

  /**
   * Copies a part of a stream, and verifies the checksum of each segment.
   *
   * @param maxBufferedBytes limits the segments that are read at once
   */
  void copy(ShardReplay.Part part, long maxBufferedBytes, OutputStream to) throws IOException {
    copy(part, List.of(), maxBufferedBytes, to);
  }

  /**
   * Copies a part, and returns its last segment. It lists the directory only if the known segments
   * do not suffice.
   */
  Optional<StreamSegment> copy(
      ShardReplay.Part part, List<StreamSegment> known, long maxBufferedBytes, OutputStream to)
      throws IOException {
    StreamRun run = part.run();
    AtomicLong offset = new AtomicLong(part.from());
    List<StreamSegment> tried = null;
    while (offset.get() < part.to()) {
      List<StreamSegment> needed =
          outermost(tried == null ? known : list(run.directory(), run.history())).stream()
              .filter(segment -> segment.to() > offset.get() && segment.from() < part.to())
              .toList();
      if (needed.equals(tried)) {
        throw new IOException(
            "the segment at offset " + offset + " was deleted from " + run.directory());
      }
      tried = needed;
      long largestBytes = needed.stream().mapToLong(one -> one.to() - one.from()).max().orElse(1);
      int maxParallel =
          Math.clamp(maxBufferedBytes / largestBytes, 1, ParallelRequests.MAX_FOR_RESTORE);
      try {
        copy(needed, offset, part.to(), maxParallel, to);
      } catch (NoSuchFileException _) {
        // The archiver has merged the segment into a larger one since the listing.
      }
    }
    return Optional.ofNullable(tried).map(List::getLast);
  }

  /**
   * Copies the bytes from {@code offset} up to {@code end} or the first hole, and advances {@code
   * offset}.
   */
  void copy(
      List<StreamSegment> segments, AtomicLong offset, long end, int maxParallel, OutputStream to)
      throws IOException {
    ParallelRequests.run(
        segments,
        maxParallel,
        this::read,
        (segment, content) -> {
          byte[] bytes = content.orElseThrow(() -> new DamagedSegmentException(segment));
          long from = offset.get();
          long until = Math.min(segment.to(), end);
          if (segment.from() <= from && from < until) {
            to.write(bytes, (int) (from - segment.from()), (int) (until - from));
            offset.set(until);
          }
        });
  }

  /** Reports a segment whose checksum does not match. */
  static final class DamagedSegmentException extends IOException {
    private static final long serialVersionUID = 1L;

    DamagedSegmentException(StreamSegment segment) {
      super(
          segment.file()
              + " is damaged: its checksum does not match; delete the file to list the times that"
              + " can be restored without it");
    }
  }
}
