package io.vedette.node.metrics;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Keeps a node's lowest free disk space of each minute for an hour, and predicts a shortage.
 * Thread-safe.
 */
public final class DiskSpaceHistory {
  public static final int SAMPLE_EVERY_MS = 10_000;
  private static final int SAMPLES_PER_POINT = 6;
  private static final int POINTS = 61;

  /**
   * The space must shrink in each of these minutes, so that one large file or a growing AOF between
   * rewrites is no trend.
   */
  private static final int TREND_MINUTES = 5;

  /** Room for state files and the reserves of the AOFs. */
  private static final long MIN_NEEDED_BYTES = 8L << 20;

  private final ArrayDeque<Long> points = new ArrayDeque<>();
  private long samples;
  private long lastFreeBytes;

  /** Call it every {@link #SAMPLE_EVERY_MS}. */
  public synchronized void add(long freeBytes) {
    lastFreeBytes = freeBytes;
    boolean isNewPoint = samples++ % SAMPLES_PER_POINT == 0;
    points.add(isNewPoint ? freeBytes : Math.min(freeBytes, points.removeLast()));
    if (points.size() > POINTS) {
      points.removeFirst();
    }
  }

  /**
   * Adds the free and the needed space to the first copy, which has the statistics of the process.
   */
  public synchronized List<CopyStatsSnapshot> addForecast(List<CopyStatsSnapshot> copies) {
    if (samples > 0 && !copies.isEmpty()) {
      double snapshotBytes = copies.stream().mapToDouble(DiskSpaceHistory::nextSnapshotBytes).sum();
      copies
          .getFirst()
          .metricOnly("disk_free", lastFreeBytes)
          .metricOnly("disk_needed", snapshotBytes + MIN_NEEDED_BYTES)
          .metricOnly("disk_hourly_loss", 60.0 * lossPerMinuteBytes());
    }
    return copies;
  }

  /** A snapshot is normally smaller than both the data in memory and the AOF that it replaces. */
  private static double nextSnapshotBytes(CopyStatsSnapshot copy) {
    double dataBytes = copy.number("used_memory_dataset");
    if (copy.number("aof_enabled") != 0) {
      return Math.min(dataBytes, copy.number("aof_current_size"));
    }
    return copy.number("rdb_saves") > 0 || copy.number("saves_at_shutdown") != 0 ? dataBytes : 0;
  }

  /**
   * Returns the smallest loss in the last complete minutes; 0 unless the space has shrunk in all of
   * them.
   */
  private long lossPerMinuteBytes() {
    List<Long> newestFirst = points.reversed().stream().skip(1).toList();
    if (newestFirst.size() <= TREND_MINUTES) {
      return 0;
    }
    return Math.max(
        0,
        IntStream.range(0, TREND_MINUTES)
            .mapToLong(i -> newestFirst.get(i + 1) - newestFirst.get(i))
            .min()
            .orElseThrow());
  }

  synchronized Map<String, Object> toJson() {
    return Map.of("everyMs", SAMPLE_EVERY_MS * SAMPLES_PER_POINT, "freeBytes", List.copyOf(points));
  }
}
