package io.vedette.drill.report;

import static io.vedette.drill.report.Markup.element;
import static io.vedette.drill.report.Markup.fill;
import static io.vedette.drill.report.Markup.text;
import static io.vedette.drill.report.ReportPage.headline;
import static io.vedette.drill.report.ReportPage.section;
import static io.vedette.drill.report.ReportPage.table;

import io.vedette.drill.check.Findings.Result;
import io.vedette.drill.check.Outcome;
import io.vedette.drill.fault.ChaosFault;
import io.vedette.drill.fault.FaultRunner.Event;
import io.vedette.drill.workload.Statistics.Second;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Renders a {@link ChaosReport} as a self-contained HTML page. */
public final class ChaosPage {
  private static final int MAX_BARS = 300;
  private static final int HEIGHT = 100;

  private final ChaosReport report;

  /** The length of the time axis. */
  private final int axisSeconds;

  private ChaosPage(ChaosReport report) {
    this.report = report;
    this.axisSeconds = (int) Math.max(1, Math.ceilDiv(report.loadMs(), 1000));
  }

  /**
   * Renders the page.
   *
   * @param at when the drill ended
   */
  public static String of(ChaosReport report, ZonedDateTime at) {
    ChaosPage page = new ChaosPage(report);
    return ReportPage.of(
        "Chaos drill",
        report.hasPassed(),
        "seed " + report.options().seed(),
        at,
        page.headlines()
            + section("Checks", page.checks())
            + section("Faults and throughput", page.timeline())
            + "<div id=\"past\">"
            + section("Faults", page.faults())
            + "<div>"
            + section("Operations", table(report.operationRows()))
            + section("Errors seen by clients", page.errors())
            + section("To repeat this schedule", element("code", report.command()))
            + "</div></div>");
  }

  private String headlines() {
    return "<dl id=\"headlines\">"
        + headline(
            "violations",
            Long.toString(report.checks().stream().mapToLong(Result::violations).sum()),
            "over all checks")
        + headline(
            "faults injected", Long.toString(report.injectedFaults()), "in " + axisSeconds + " s")
        + headline(
            "confirmed operations",
            Long.toString(report.statistics().total(Outcome.CONFIRMED)),
            "with CLIENT CONFIRM " + report.policy())
        + "</dl>";
  }

  private String checks() {
    StringBuilder out = new StringBuilder("<ul id=\"checks\">");
    for (Result result : report.checks()) {
      out.append(
          fill(
              "<li class=\"%s\">%s<div>%s",
              result.status().name().toLowerCase(Locale.ROOT),
              element("b", ChaosReport.statusText(result)),
              text(result.check().description())));
      result.details().forEach(detail -> out.append(element("small", detail)));
      out.append("</div></li>");
    }
    return out.append("</ul>").toString();
  }

  private String timeline() {
    StringBuilder out = new StringBuilder("<div id=\"timeline\">");
    for (ChaosFault kind : ChaosFault.values()) {
      List<Event> events =
          report.faults().stream().filter(one -> one.kind() == kind && one.wasInjected()).toList();
      if (!events.isEmpty()) {
        out.append(element("span", kind.id())).append("<div class=\"lane\">");
        events.forEach(event -> out.append(span(event)));
        out.append("</div>");
      }
    }
    return out
        + "<span>operations</span><figure class=\"plot\">"
        + throughput()
        + WritePlot.ticks(0, axisSeconds * 1e3)
        + "</figure></div>"
        + "<p class=\"key\"><span class=\"two\">fault, until the cluster is ready again</span>"
        + "<span class=\"one\">confirmed</span><span class=\"bad\">refused or unknown</span></p>";
  }

  private String span(Event event) {
    double msPerPercent = axisSeconds * 10.0;
    return fill(
        "<i style=\"left:%.2f%%;width:%.2f%%\" title=\"%s\"></i>",
        event.startMs() / msPerPercent,
        (event.endMs() - event.startMs()) / msPerPercent,
        text(event.target()));
  }

  private String throughput() {
    List<Second> seconds = report.statistics().seconds();
    int width = Math.ceilDiv(axisSeconds, MAX_BARS);
    List<Second> bars = new ArrayList<>();
    for (int from = 0; from < seconds.size(); from += width) {
      List<Second> part = seconds.subList(from, Math.min(seconds.size(), from + width));
      bars.add(
          new Second(
              part.stream().mapToLong(Second::confirmed).sum(),
              part.stream().mapToLong(Second::failed).sum()));
    }
    long max = bars.stream().mapToLong(bar -> bar.confirmed() + bar.failed()).reduce(1, Math::max);
    StringBuilder confirmed = new StringBuilder();
    StringBuilder failed = new StringBuilder();
    for (int i = 0; i < bars.size(); i++) {
      double lower = (double) HEIGHT * bars.get(i).confirmed() / max;
      double upper = (double) HEIGHT * bars.get(i).failed() / max;
      confirmed.append(bar(i * width, width, HEIGHT, lower));
      failed.append(bar(i * width, width, HEIGHT - lower, upper));
    }
    return fill(
        "<div class=\"rates\"><svg viewBox=\"0 0 %d %d\" preserveAspectRatio=\"none\" role=\"img\""
            + " aria-label=\"Operations per second\"><path class=\"bars\" d=\"%s\"/>"
            + "<path class=\"bars bad\" d=\"%s\"/></svg><small>%d/s</small></div>",
        axisSeconds, HEIGHT, confirmed, failed, max / width);
  }

  private static String bar(int left, int width, double bottom, double height) {
    return height == 0
        ? ""
        : fill("M%d %.1fh%.2fv-%.1fh-%.2fz", left, bottom, .9 * width, height, .9 * width);
  }

  private String faults() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("fault", "target", "start", "ready after"));
    for (Event event : report.faults()) {
      rows.add(
          List.of(
              event.kind().id(),
              event.wasInjected() ? event.target() : "not injected: " + event.error(),
              fill("%.1f s", event.startMs() / 1e3),
              fill("%.1f s", (event.endMs() - event.startMs()) / 1e3)));
    }
    StringBuilder out = new StringBuilder(table(rows));
    report
        .skipped()
        .forEach((kind, why) -> out.append(element("p", "Skipped " + kind.id() + ": " + why)));
    return out.toString();
  }

  private String errors() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("error", "count"));
    report.statistics().errors().forEach((kind, n) -> rows.add(List.of(kind, n.toString())));
    return rows.size() == 1 ? element("p", "None.") : table(rows);
  }
}
