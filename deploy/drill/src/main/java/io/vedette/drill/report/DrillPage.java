package io.vedette.drill.report;

import static io.vedette.drill.report.Markup.element;
import static io.vedette.drill.report.Markup.fill;
import static io.vedette.drill.report.Markup.text;

import io.vedette.drill.fault.MasterFault;
import io.vedette.drill.load.RegisterWorkload;
import io.vedette.drill.load.WriteLog;
import io.vedette.drill.report.WritePlot.Moment;
import java.time.ZonedDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Renders a {@link DrillReport} as a self-contained HTML page with plots, verdicts and settings.
 */
public final class DrillPage {
  private static final double LEAD_MS = 250;
  private static final double TAIL = 1.4;

  private final DrillReport report;
  private final DrillOptions options;
  private final List<WriteLog> ledgers;

  private DrillPage(DrillReport report) {
    this.report = report;
    this.options = report.options();
    this.ledgers = report.routes();
  }

  /**
   * Renders the report as HTML.
   *
   * @param at when the drill ended
   */
  public static String of(DrillReport report, ZonedDateTime at) {
    return new DrillPage(report).draw(at);
  }

  private String draw(ZonedDateTime at) {
    String title = options.fault().command() + " of shard-" + options.shard();
    return ReportPage.of(
        title, report.green(), report.oldMaster() + " → " + report.newMaster(), at, content());
  }

  private String content() {
    return fill(
        """
        <ul id="troubles">%s</ul>
        %s
        <section><h2>Around the %s</h2>%s%s</section>
        <section><h2>The whole run</h2>%s</section>
        <div id="past">%s<div>%s%s</div></div>
        """,
        report.failures().stream()
            .map(failure -> element("li", failure))
            .collect(Collectors.joining()),
        headlines(),
        injector(),
        legend(),
        closely(),
        wholly(),
        ledger(),
        order(),
        settings());
  }

  /** Returns the label of the injected event. */
  private String injector() {
    return options.fault() == MasterFault.HANDOVER ? "handover" : "fault";
  }

  private String headlines() {
    int target = options.firstWriteTargetMs();
    StringBuilder out = new StringBuilder("<dl id=\"headlines\">");
    for (WriteLog ledger : ledgers) {
      double first = report.firstWriteMs(ledger);
      headline(
          out,
          "first write " + ledger.route(),
          WritePlot.time(Math.rint(first)),
          first <= target
              ? "target of " + target + " ms met"
              : "target of " + target + " ms missed");
    }
    headline(
        out,
        "longest stall",
        WritePlot.time(
            Math.rint(
                Math.max(
                    report.longestStallMs(report.viaProxy()),
                    report.longestStallMs(report.viaSentinels())))),
        "between two writes");
    long lost = report.ledgers().stream().mapToLong(WriteLog::lostReplicated).sum();
    long confirmed = report.ledgers().stream().mapToLong(WriteLog::replicated).sum();
    headline(
        out,
        "confirmed writes lost",
        Long.toString(lost),
        "of " + confirmed + " confirmed by " + options.confirmedBy());
    return out.append("</dl>").toString();
  }

  private static void headline(StringBuilder out, String name, String value, String beside) {
    out.append(ReportPage.headline(name, value, beside));
  }

  private static String legend() {
    return "<p class=\"key\"><span class=\"one\">via the proxy</span><span class=\"two\">via"
        + " sentinels</span><span class=\"bad\">rejected or no reply</span></p><p"
        + " class=\"quiet\">Each dot shows the latency of one write to the shard. The bars"
        + " show acknowledged writes per second.</p>";
  }

  /** Plots the interval from just before the fault until the shard accepts writes again. */
  private String closely() {
    double end = LEAD_MS;
    for (Moment moment : moments()) {
      end = Double.isNaN(moment.atMs()) ? end : Math.max(end, moment.atMs());
    }
    return new WritePlot(options.shard(), report.faultNanos(), -LEAD_MS, end * TAIL)
        .draw(report.viaProxy(), report.viaSentinels(), named(moments()));
  }

  private List<Moment> moments() {
    return List.of(
        new Moment(injector(), 0),
        new Moment("detected", report.detectionMs()),
        new Moment("elected", report.electionMs()),
        new Moment("promoted", report.promotionMs()),
        new Moment("first write via the proxy", report.firstWriteMs(report.viaProxy())),
        new Moment("first write via sentinels", report.firstWriteMs(report.viaSentinels())));
  }

  private static List<Moment> named(List<Moment> moments) {
    return moments.stream()
        .map(
            moment ->
                moment.atMs() == 0
                    ? moment
                    : new Moment(fill("%s, %.0f ms", moment.name(), moment.atMs()), moment.atMs()))
        .toList();
  }

  private String wholly() {
    double backMs = options.healAfterMs() - options.faultAfterMs();
    return new WritePlot(
            options.shard(), report.faultNanos(), -options.faultAfterMs(), lastWriteMs())
        .draw(
            report.viaProxy(),
            report.viaSentinels(),
            options.fault() == MasterFault.HANDOVER
                ? List.of(new Moment(injector(), 0))
                : List.of(
                    new Moment(injector(), 0),
                    new Moment("fault removed", backMs),
                    new Moment("old master in sync", backMs + report.rejoinMs())));
  }

  /** A slow recovery extends the load beyond its configured duration. */
  private double lastWriteMs() {
    return ledgers.stream()
        .flatMap(WriteLog::writes)
        .mapToDouble(write -> (write.endNanos - report.faultNanos()) / 1e6)
        .reduce(options.seconds() * 1000.0 - options.faultAfterMs(), Math::max);
  }

  private String ledger() {
    Map<String, List<Object>> rows = new LinkedHashMap<>();
    rows.put("clients", report.ledgers().stream().<Object>map(one -> one.pages().size()).toList());
    rows.put(
        "writes acknowledged",
        report.ledgers().stream().<Object>map(WriteLog::acknowledged).toList());
    rows.put(
        "… and confirmed by " + options.confirmedBy(),
        report.ledgers().stream().<Object>map(WriteLog::replicated).toList());
    rows.put("lost", report.ledgers().stream().<Object>map(WriteLog::lost).toList());
    rows.put(
        "… confirmed but lost",
        report.ledgers().stream().<Object>map(WriteLog::lostReplicated).toList());
    rows.put("duplicated", report.ledgers().stream().<Object>map(WriteLog::duplicated).toList());
    rows.put("outcome unknown", report.ledgers().stream().<Object>map(WriteLog::unknown).toList());
    rows.put("reads", report.ledgers().stream().<Object>map(WriteLog::reads).toList());
    StringBuilder out =
        new StringBuilder("<section><h2>Write verification</h2><table><thead><tr><td></td>");
    report
        .ledgers()
        .forEach(one -> out.append("<th scope=\"col\">").append(text(one.route())).append("</th>"));
    out.append("</tr></thead><tbody>");
    rows.forEach(
        (name, values) -> {
          out.append("<tr><th scope=\"row\">").append(text(name)).append("</th>");
          values.forEach(value -> out.append(element("td", value)));
          out.append("</tr>");
        });
    out.append("</tbody></table>");
    for (WriteLog one : ledgers) {
      one.errorsByKind()
          .forEach(
              (kind, count) -> out.append(element("p", one.route() + ": " + count + " × " + kind)));
    }
    return out.append("</section>").toString();
  }

  private String order() {
    RegisterWorkload.Verdict verdict = report.registers();
    return "<section><h2>Linearizability</h2>"
        + element(
            "p",
            fill(
                "%d concurrent operations on %d shared keys: %s",
                verdict.operations(),
                verdict.keys(),
                verdict.isLinearizable() ? "linearizable" : "not linearizable"))
        + verdict.contradictions().stream()
            .map(one -> element("p", one))
            .collect(Collectors.joining())
        + "</section>";
  }

  private String settings() {
    return "<section><h2>Settings</h2>"
        + element(
            "code",
            fill(
                "vedette drill %s --shard %d --rate %d --seconds %d%s",
                options.fault().command(),
                options.shard(),
                options.ratePerSecond(),
                options.seconds(),
                options.databaseConfirms() ? " --confirm " + options.confirmWrites() : ""))
        + element(
            "p",
            fill(
                "%d writes per second in total for %d s. The %s starts after %.1f s%s. %s.",
                options.ratePerSecond(),
                options.seconds(),
                injector(),
                options.faultAfterMs() / 1e3,
                options.fault() == MasterFault.HANDOVER
                    ? ""
                    : fill(
                        " and lasts %.1f s",
                        (options.healAfterMs() - options.faultAfterMs()) / 1e3),
                options.databaseConfirms()
                    ? "The database confirms every write"
                    : "Half of the clients send WAIT 1 after each write"))
        + "</section>";
  }
}
