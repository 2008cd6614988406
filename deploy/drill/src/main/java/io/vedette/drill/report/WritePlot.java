package io.vedette.drill.report;

import static io.vedette.drill.report.Markup.fill;
import static io.vedette.drill.report.Markup.text;

import io.vedette.drill.load.Write;
import io.vedette.drill.load.WriteLog;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Plots the writes to one shard over time: one dot per write at its latency, and below that the
 * number of acknowledged writes. The scalable graphics are SVG, and the labels are HTML. The time
 * range is relative to the fault.
 */
record WritePlot(int shard, long faultNanos, double fromMs, double toMs) {
  /** The plot's grid. Dots on the same grid point are drawn once, to keep the HTML small. */
  private static final int WIDTH = 1_000;

  private static final int HEIGHT = 160;
  private static final int RATE_HEIGHT = 60;
  private static final int RATE_SPANS = 100;

  /** The latency axis spans 0.1 ms to 2 s. Higher latencies are drawn at the top. */
  private static final double MIN_MS = 0.1;

  private static final double DECADES = 4.3;
  private static final int MAX_TICKS = 5;
  private static final double[] TICKS = {1, 2, 5, 10};

  /**
   * A labeled event.
   *
   * @param atMs the time after the fault; NaN if it was not observed
   */
  record Moment(String name, double atMs) {}

  String draw(WriteLog viaProxy, WriteLog viaSentinels, List<Moment> moments) {
    List<Moment> seen =
        moments.stream().filter(m -> m.atMs() >= fromMs && m.atMs() <= toMs).toList();
    StringBuilder out = new StringBuilder();
    out.append(fill("<figure class=\"plot\" style=\"padding-top:%.1frem\">", 1.35 * seen.size()));
    for (int i = 0; i < seen.size(); i++) {
      double percent = percent(seen.get(i).atMs());
      out.append(
          fill(
              "<i style=\"left:%.2f%%;top:%.2frem\"></i><span class=\"flag%s\""
                  + " style=\"%s:%.2f%%;top:%.2frem\">%s</span>",
              percent,
              1.35 * i,
              percent > 50 ? " left" : "",
              percent > 50 ? "right" : "left",
              percent > 50 ? 100 - percent : percent,
              1.35 * i,
              text(seen.get(i).name())));
    }
    out.append(latencies(viaProxy, viaSentinels));
    out.append(rates(List.of(viaProxy, viaSentinels)));
    return out.append(ticks(fromMs, toMs)).append("</figure>").toString();
  }

  private double percent(double atMs) {
    return 100 * (atMs - fromMs) / (toMs - fromMs);
  }

  private String latencies(WriteLog viaProxy, WriteLog viaSentinels) {
    StringBuilder out = new StringBuilder("<div class=\"times\">");
    out.append(
        fill(
            "<svg viewBox=\"0 0 %d %d\" preserveAspectRatio=\"none\" role=\"img\""
                + " aria-label=\"Latency of each write\">",
            WIDTH, HEIGHT));
    String[] names = {"1 ms", "10 ms", "100 ms", "1 s"};
    for (int i = 0; i < names.length; i++) {
      out.append(fill("<path class=\"grid\" d=\"M0 %.1fH%d\"/>", y(Math.pow(10, i)), WIDTH));
    }
    out.append(dots("one", viaProxy, Write::acknowledged));
    out.append(dots("two", viaSentinels, Write::acknowledged));
    out.append(dots("bad", viaProxy, write -> !write.acknowledged()));
    out.append(dots("bad", viaSentinels, write -> !write.acknowledged()));
    out.append("</svg>");
    for (int i = 0; i < names.length; i++) {
      out.append(
          fill(
              "<small style=\"top:%.1f%%\">%s</small>",
              100 * y(Math.pow(10, i)) / HEIGHT, names[i]));
    }
    return out.append("</div>").toString();
  }

  private static double y(double tookMs) {
    return HEIGHT - HEIGHT * Math.log10(Math.max(tookMs, MIN_MS) / MIN_MS) / DECADES;
  }

  private String dots(String kind, WriteLog ledger, Predicate<Write> which) {
    Set<Integer> points =
        ledger
            .writes()
            .filter(write -> write.shard == shard && which.test(write))
            .map(this::point)
            .filter(point -> point >= 0)
            .collect(Collectors.toCollection(TreeSet::new));
    return points.isEmpty()
        ? ""
        : "<path class=\"dots "
            + kind
            + "\" d=\""
            + points.stream()
                .map(point -> "M" + point / HEIGHT + " " + point % HEIGHT + "h0")
                .collect(Collectors.joining())
            + "\"/>";
  }

  /** Returns a write's grid point; negative if it is outside the plot. */
  private int point(Write write) {
    double percent = percent((write.startNanos - faultNanos) / 1e6);
    if (percent < 0 || percent >= 100) {
      return -1;
    }
    double top = y((write.endNanos - write.startNanos) / 1e6);
    return (int) (percent * WIDTH / 100) * HEIGHT + (int) Math.clamp(top, 0, HEIGHT - 1.0);
  }

  private String rates(List<WriteLog> ledgers) {
    long spanNanos = (long) ((toMs - fromMs) * 1e6 / RATE_SPANS);
    long fromNanos = faultNanos + (long) (fromMs * 1e6);
    List<int[]> counts =
        ledgers.stream()
            .map(ledger -> ledger.acknowledgedPerSpan(shard, fromNanos, spanNanos, RATE_SPANS))
            .toList();
    int maximum = 1;
    for (int i = 0; i < RATE_SPANS; i++) {
      maximum = Math.max(maximum, counts.get(0)[i] + counts.get(1)[i]);
    }
    StringBuilder out = new StringBuilder("<div class=\"rates\">");
    out.append(
        fill(
            "<svg viewBox=\"0 0 %d %d\" preserveAspectRatio=\"none\" role=\"img\""
                + " aria-label=\"Acknowledged writes per second, peak %.0f\">",
            RATE_SPANS, RATE_HEIGHT, maximum * 1e9 / spanNanos));
    double[] below = new double[RATE_SPANS];
    for (int route = 0; route < counts.size(); route++) {
      out.append(fill("<path class=\"bars %s\" d=\"", route == 0 ? "one" : "two"));
      for (int i = 0; i < RATE_SPANS; i++) {
        double high = (double) counts.get(route)[i] * RATE_HEIGHT / maximum;
        if (high > 0) {
          out.append(fill("M%d %.1fh.85v-%.1fh-.85z", i, RATE_HEIGHT - below[i], high));
          below[i] += high;
        }
      }
      out.append("\"/>");
    }
    return out.append(fill("</svg><small>%.0f/s</small></div>", maximum * 1e9 / spanNanos))
        .toString();
  }

  /** The labels of a time axis. */
  static String ticks(double fromMs, double toMs) {
    double minimum = (toMs - fromMs) / MAX_TICKS;
    double power = Math.pow(10, Math.floor(Math.log10(minimum)));
    double step = power;
    for (int i = 0; step < minimum; i++) {
      step = TICKS[i] * power;
    }
    StringBuilder out = new StringBuilder("<figcaption>");
    for (double at = Math.ceil(fromMs / step) * step; at <= toMs; at += step) {
      double percent = 100 * (at - fromMs) / (toMs - fromMs);
      if (percent > 4 && percent < 94) {
        out.append(fill("<span style=\"left:%.2f%%\">%s</span>", percent, time(at)));
      }
    }
    return out.append("</figcaption>").toString();
  }

  /** Formats a time relative to the fault. */
  static String time(double ms) {
    if (Double.isNaN(ms)) {
      return "not seen";
    }
    return Math.abs(ms) < 1_000 || ms % 1_000 != 0 && Math.abs(ms) < 10_000
        ? fill("%.0f&nbsp;ms", ms + 0.0)
        : fill("%.0f&nbsp;s", ms / 1_000);
  }
}
