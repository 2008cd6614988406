package io.vedette.node.subsystem.diagnostics;

import io.vedette.store.client.WaitCause;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Records events that reach {@code latency-monitor-threshold}, by event name. Confined to the
 * shard's thread.
 */
public final class LatencyMonitor {
  private static final int GRAPH_ROWS = 4;
  private static final String GRAPH_MARKS = "_o#";

  private final DiagnosticsSettings settings;
  private final Map<String, LatencySeries> byEvent = new TreeMap<>();

  /**
   * When each wait event was last reset. A proxy's report of an earlier command can arrive later.
   */
  private final Map<String, Long> resetAtMs = new TreeMap<>();

  LatencyMonitor(DiagnosticsSettings settings) {
    this.settings = settings;
    for (WaitCause cause : WaitCause.values()) {
      resetAtMs.put(cause.event(), 0L);
    }
  }

  /** Whether anything is monitored. */
  boolean isOn() {
    return settings.latencyThresholdMs > 0;
  }

  /** Records an event if it reaches the threshold. */
  void add(String event, long atMs, long tookNs) {
    long tookMs = tookNs / 1_000_000;
    if (isOn() && tookMs >= settings.latencyThresholdMs) {
      byEvent.computeIfAbsent(event, e -> new LatencySeries()).add(atMs / 1000, tookMs);
    }
  }

  Map<String, LatencySeries> events() {
    return byEvent;
  }

  LatencySeries of(String event) {
    return byEvent.get(event);
  }

  /** Deletes an event's samples; returns whether there were any. */
  boolean forget(String event, long nowMs) {
    resetAtMs.replace(event, nowMs);
    return byEvent.remove(event) != null;
  }

  void forgetAll(long nowMs) {
    resetAtMs.replaceAll((_, _) -> nowMs);
    byEvent.clear();
  }

  boolean wasResetBetween(String waitEvent, long fromMs, long toMs) {
    long atMs = resetAtMs.get(waitEvent);
    return fromMs < atMs && atMs <= toMs;
  }

  /** Draws LATENCY GRAPH: one bar per sample, with its age below. */
  String graph(String event, long nowSeconds) {
    LatencySeries series = of(event);
    List<LatencySeries.Sample> samples = series.samples();
    long high = samples.stream().mapToLong(LatencySeries.Sample::tookMs).max().orElse(0);
    long low = samples.stream().mapToLong(LatencySeries.Sample::tookMs).min().orElse(0);
    List<String> columns = new ArrayList<>();
    int longest = 0;
    for (LatencySeries.Sample sample : samples) {
      String column = bar(sample.tookMs() - low, high - low) + age(nowSeconds - sample.atSeconds());
      columns.add(column);
      longest = Math.max(longest, column.length());
    }
    StringBuilder text = new StringBuilder(event);
    text.append(" - high " + high + " ms, low " + low + " ms");
    text.append(" (all time high " + series.worstMs() + " ms)\n").repeat('-', 80).append('\n');
    for (int row = 0; row < longest; row++) {
      if (row == GRAPH_ROWS) {
        text.append('\n');
      }
      for (String column : columns) {
        text.append(row < column.length() ? column.charAt(row) : ' ');
      }
      text.append('\n');
    }
    return text.toString();
  }

  /** Returns the characters of one bar, from top to bottom. */
  private static String bar(long value, long range) {
    int steps = GRAPH_ROWS * GRAPH_MARKS.length();
    int height = range == 0 ? 1 : (int) Math.max(1, value * steps / range);
    StringBuilder column = new StringBuilder();
    for (int row = GRAPH_ROWS - 1; row >= 0; row--) {
      int inRow = height - row * GRAPH_MARKS.length();
      if (inRow <= 0) {
        column.append(' ');
      } else {
        int mark = Math.min(inRow, GRAPH_MARKS.length()) - 1;
        column.append(
            row * GRAPH_MARKS.length() + mark + 1 < height ? '|' : GRAPH_MARKS.charAt(mark));
      }
    }
    return column.toString();
  }

  private static String age(long seconds) {
    if (seconds < 60) {
      return seconds + "s";
    } else if (seconds < 3600) {
      return seconds / 60 + "m";
    }
    return seconds < 86_400 ? seconds / 3600 + "h" : seconds / 86_400 + "d";
  }

  /** Returns the text of LATENCY DOCTOR. */
  String report() {
    if (!isOn()) {
      return "Latency monitoring is disabled. Enable it with CONFIG SET"
          + " latency-monitor-threshold <milliseconds>.\n";
    }
    if (byEvent.isEmpty()) {
      return "No event took "
          + settings.latencyThresholdMs
          + " ms or longer since the latency monitor was enabled or reset.\n";
    }
    StringBuilder text = new StringBuilder("Events of at least ");
    text.append(settings.latencyThresholdMs).append(" ms, worst first:\n\n");
    byEvent.entrySet().stream()
        .sorted(
            Comparator.comparingLong(
                (Map.Entry<String, LatencySeries> e) -> -e.getValue().worstMs()))
        .forEach(e -> {
          LatencySeries series = e.getValue();
          text.append("* ").append(e.getKey()).append(": ");
          text.append(series.samples().size()).append(" seconds with such events, mean ");
          text.append(series.meanMs()).append(" ms, worst ");
          text.append(series.worstMs()).append(" ms.\n");
          text.append("  ").append(advice(e.getKey())).append('\n');
        });
    return text.toString();
  }

  private static String advice(String event) {
    return switch (event) {
      case "command" ->
          "Slow commands ran; SLOWLOG GET lists them. Read large collections"
              + " incrementally with SCAN, HSCAN, SSCAN or ZSCAN.";
      case "fast-command" ->
          "Commands that are normally fast were slow. The machine is short of CPU or"
              + " memory, or the JVM paused for garbage collection.";
      case "wait-master" ->
          "Commands waited for a failover, a busy master or the network, or ran long.";
      case "wait-replicas" -> "Commands waited for replicas. Check their load, disks and network.";
      case "wait-disk" -> "Replies waited for the append-only file. Check the master's disk.";
      case "wait-lock" -> "Commands waited for cross-shard locks. Give related keys one hash tag.";
      case "wait-memory" -> "Large replies waited for memory. Give the proxies more memory.";
      case "expire-cycle" ->
          "Many keys expired at the same time. Spread out their expiration times.";
      default -> "Use LATENCY HISTORY to see when these events occurred.";
    };
  }
}
