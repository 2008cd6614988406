package io.vedette.sentinel.dashboard;

import io.vedette.control.message.ServiceReport;
import io.vedette.control.message.ServiceReport.Traffic;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * Keeps the last hour of the latencies, failures and client counts in the proxies' heartbeats, for
 * the dashboard. It needs no timer or message of its own. Times are monotonic. Thread-safe.
 */
public final class ServiceHistory {
  static final int EVERY_MS = 10_000;
  static final int POINTS = 360;
  public static final int SPAN_MS = EVERY_MS * POINTS;

  /** A silent proxy's clients count for this long. */
  private static final int MAX_SILENCE_MS = 3_000;

  private record Heartbeat(ServiceReport report, long atMs) {}

  private static final class Point {
    private final long interval;
    private long commands;
    private long failedCommands;
    private long clients;

    /** The sum of the reported medians, each weighted with its number of commands. */
    private long p50Sum;

    /** The highest reported value, because an average would hide a short stall. */
    private long p99Micros;

    private Point(long interval) {
      this.interval = interval;
    }
  }

  private final Point[] points = new Point[POINTS];

  /** By incarnation, because the counts in a report start with its process. */
  private final Map<Long, Heartbeat> latest = new HashMap<>();

  public synchronized void onReport(long incarnation, ServiceReport report, long nowMs) {
    Point point = pointAt(nowMs);
    Heartbeat previous = latest.put(incarnation, new Heartbeat(report, nowMs));
    if (previous != null) {
      Traffic total = report.total();
      long commands = total.commands() - previous.report.total().commands();
      point.failedCommands +=
          Math.max(0, total.failedCommands() - previous.report.total().failedCommands());
      if (commands > 0) {
        point.commands += commands;
        point.p50Sum += commands * total.p50Micros();
        point.p99Micros = Math.max(point.p99Micros, total.p99Micros());
      }
    }
    point.clients =
        latest.values().stream()
            .filter(it -> nowMs - it.atMs < MAX_SILENCE_MS)
            .mapToLong(it -> it.report.clients())
            .sum();
  }

  private Point pointAt(long nowMs) {
    long interval = Math.floorDiv(nowMs, EVERY_MS);
    int index = Math.floorMod(interval, POINTS);
    if (points[index] == null || points[index].interval != interval) {
      points[index] = new Point(interval);
      latest.values().removeIf(it -> nowMs - it.atMs > SPAN_MS);
    }
    return points[index];
  }

  /** Returns each series with its oldest point first, and with null where nothing was measured. */
  public synchronized Map<String, Object> toJson(long nowMs) {
    return Map.of(
        "everyMs", EVERY_MS,
        "p50Micros", series(nowMs, it -> it.commands == 0 ? null : it.p50Sum / it.commands),
        "p99Micros", series(nowMs, it -> it.commands == 0 ? null : it.p99Micros),
        "failedCommands", series(nowMs, it -> it.failedCommands),
        "clients", series(nowMs, it -> it.clients));
  }

  private List<Long> series(long nowMs, Function<Point, Long> value) {
    long current = Math.floorDiv(nowMs, EVERY_MS);
    return LongStream.rangeClosed(current - POINTS + 1, current)
        .mapToObj(interval -> {
          Point point = points[Math.floorMod(interval, POINTS)];
          return point != null && point.interval == interval ? value.apply(point) : null;
        })
        .toList();
  }
}
