package io.vedette.drill.report;

import static io.vedette.drill.report.Markup.element;
import static io.vedette.drill.report.Markup.fill;
import static io.vedette.drill.report.ReportPage.headline;
import static io.vedette.drill.report.ReportPage.section;
import static io.vedette.drill.report.ReportPage.table;

import io.vedette.drill.fault.MasterFault;
import io.vedette.drill.load.RegisterWorkload;
import io.vedette.drill.load.WriteLog;
import io.vedette.drill.report.WritePlot.Moment;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
        plotFaultWindow(),
        plotWholeRun(),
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
      double outageMs = report.outageMs(ledger);
      out.append(
          headline(
              (options.fault().isJudgedByPause() ? "pause " : "first write ") + ledger.route(),
              WritePlot.time(Math.rint(outageMs)),
              outageMs <= target
                  ? "target of " + target + " ms met"
                  : "target of " + target + " ms missed"));
    }
    out.append(
        headline(
            "longest stall",
            WritePlot.time(
                Math.rint(
                    Math.max(
                        report.longestStallMs(report.viaProxy()),
                        report.longestStallMs(report.viaSentinels())))),
            "between two writes"));
    long lost = report.ledgers().stream().mapToLong(WriteLog::lostReplicated).sum();
    long confirmed = report.ledgers().stream().mapToLong(WriteLog::replicated).sum();
    out.append(
        headline(
            "confirmed writes lost",
            Long.toString(lost),
            "of " + confirmed + " confirmed by " + options.confirmedBy()));
    return out.append("</dl>").toString();
  }

  private static String legend() {
    return "<p class=\"key\"><span class=\"one\">via the proxy</span><span class=\"two\">via"
        + " sentinels</span><span class=\"bad\">rejected or no reply</span></p><p"
        + " class=\"quiet\">Each dot shows the latency of one write to the shard. The bars"
        + " show acknowledged writes per second.</p>";
  }

  /** Plots the interval from just before the fault until the shard accepts writes again. */
  private String plotFaultWindow() {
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
        .map(moment ->
            moment.atMs() == 0
                ? moment
                : new Moment(fill("%s, %.0f ms", moment.name(), moment.atMs()), moment.atMs()))
        .toList();
  }

  private String plotWholeRun() {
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
    List<List<String>> rows =
        List.of(
            row("", WriteLog::route),
            row("clients", log -> log.pages().size()),
            row("writes acknowledged", WriteLog::acknowledged),
            row("… and confirmed by " + options.confirmedBy(), WriteLog::replicated),
            row("lost", WriteLog::lost),
            row("… confirmed but lost", WriteLog::lostReplicated),
            row("duplicated", WriteLog::duplicated),
            row("outcome unknown", WriteLog::unknown),
            row("reads", WriteLog::reads));
    StringBuilder out = new StringBuilder(table(rows));
    for (WriteLog one : ledgers) {
      one.errorsByKind()
          .forEach(
              (kind, count) -> out.append(element("p", one.route() + ": " + count + " × " + kind)));
    }
    return section("Write verification", out.toString());
  }

  private List<String> row(String name, Function<WriteLog, Object> cell) {
    return Stream.concat(Stream.of(name), report.ledgers().stream().map(cell).map(String::valueOf))
        .toList();
  }

  private String order() {
    RegisterWorkload.Verdict verdict = report.registers();
    return section(
        "Linearizability",
        element(
                "p",
                fill(
                    "%d concurrent operations on %d shared keys: %s",
                    verdict.operations(),
                    verdict.keys(),
                    verdict.isLinearizable() ? "linearizable" : "not linearizable"))
            + verdict.contradictions().stream()
                .map(one -> element("p", one))
                .collect(Collectors.joining()));
  }

  private String settings() {
    return section(
        "Settings",
        element(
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
                    "The load ran for %d s and reached %s. The %s starts after %.1f s%s. %s.",
                    options.seconds(),
                    new DrillSummary(report).rate(),
                    injector(),
                    options.faultAfterMs() / 1e3,
                    options.fault() == MasterFault.HANDOVER
                        ? ""
                        : fill(
                            " and lasts %.1f s",
                            (options.healAfterMs() - options.faultAfterMs()) / 1e3),
                    options.databaseConfirms()
                        ? "The database confirms every write"
                        : "Half of the clients send WAIT 1 after each write")));
  }
}
