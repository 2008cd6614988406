package io.vedette.node.subsystem.snapshot;

import java.util.ArrayList;
import java.util.List;

/** The value of {@code save}. A snapshot is saved when any of the points is reached. */
public record SavePoints(List<Point> points) {
  /**
   * @param seconds since the last save, at least 1
   * @param changes since then, at least 0
   */
  public record Point(long seconds, long changes) {}

  /** Disables automatic saves. */
  public static final SavePoints NONE = new SavePoints(List.of());

  public static final SavePoints REDIS_DEFAULT =
      new SavePoints(List.of(new Point(3600, 1), new Point(300, 100), new Point(60, 10_000)));

  public SavePoints {
    points = List.copyOf(points);
  }

  public boolean isNone() {
    return points.isEmpty();
  }

  /** Returns these points followed by {@code more}. */
  public SavePoints and(SavePoints more) {
    List<Point> all = new ArrayList<>(points);
    all.addAll(more.points);
    return new SavePoints(all);
  }
}
