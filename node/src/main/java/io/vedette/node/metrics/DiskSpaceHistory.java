package io.vedette.node.metrics;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;

/** Keeps a node's lowest free disk space of each minute for an hour. Thread-safe. */
public final class DiskSpaceHistory {
  public static final int SAMPLE_EVERY_MS = 10_000;
  private static final int SAMPLES_PER_POINT = 6;
  private static final int POINTS = 61;

  private final ArrayDeque<Long> points = new ArrayDeque<>();
  private long samples;

  /** Call it every {@link #SAMPLE_EVERY_MS}. */
  public synchronized void add(long freeBytes) {
    boolean isNewPoint = samples++ % SAMPLES_PER_POINT == 0;
    points.add(isNewPoint ? freeBytes : Math.min(freeBytes, points.removeLast()));
    if (points.size() > POINTS) {
      points.removeFirst();
    }
  }

  synchronized Map<String, Object> toJson() {
    return Map.of("everyMs", SAMPLE_EVERY_MS * SAMPLES_PER_POINT, "freeBytes", List.copyOf(points));
  }
}
