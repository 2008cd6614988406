package io.vedette.drill.report;

import static io.vedette.drill.report.Markup.fill;

import io.vedette.drill.fault.MasterFault;
import io.vedette.drill.load.WriteLog;
import java.util.Arrays;
import java.util.List;

/**
 * Renders a {@link DrillReport} as text: a timeline, the results with their targets, and the
 * verdict.
 */
public final class DrillText {
  private static final int COLUMNS = 64;
  private static final int NAME_WIDTH = 19;
  private static final double LEAD_MS = 250;
  private static final String LEVELS = " ▁▂▃▄▅▆▇█";

  private final StringBuilder out = new StringBuilder();
  private final DrillReport report;
  private final double spanMs;

  private DrillText(DrillReport report) {
    this.report = report;
    double end = LEAD_MS;
    for (double at :
        new double[] {
          report.promotionMs(),
          report.firstWriteMs(report.viaProxy()),
          report.firstWriteMs(report.viaSentinels())
        }) {
      end = Double.isNaN(at) ? end : Math.max(end, at);
    }
    this.spanMs = (LEAD_MS + end * 1.35) / COLUMNS;
  }

  /** Renders the report, ending with a newline. */
  public static String of(DrillReport report) {
    return new DrillText(report).draw();
  }

  private String draw() {
    DrillOptions options = report.options();
    out.append(
        fill(
            "%s of shard-%d: %s -> %s%n%n",
            options.fault().command(), options.shard(), report.oldMaster(), report.newMaster()));
    drawTimeline();
    int target = options.firstWriteTargetMs();
    out.append('\n');
    if (options.fault() != MasterFault.HANDOVER) {
      line("detection", ms(report.detectionMs()) + " after the fault (+sdown)");
      line("quorum", ms(report.objectiveMs()) + " (+odown)");
      line("election", ms(report.electionMs()) + " (+elected-leader)");
    }
    line("promotion", ms(report.promotionMs()) + " (+switch-master)");
    for (WriteLog ledger : report.routes()) {
      double outageMs = report.outageMs(ledger);
      String result =
          fill(
              "%s %s, target %d ms: %s",
              ms(outageMs), ledger.route(), target, outageMs <= target ? "met" : "MISSED");
      if (options.fault().isJudgedByPause()) {
        line("longest stall", result + "; first write " + ms(report.firstWriteMs(ledger)));
      } else {
        line("first write", result + "; longest stall " + ms(report.longestStallMs(ledger)));
      }
    }
    if (report.coversAllShards()) {
      double last = report.lastShardMs();
      line(
          "last shard",
          fill(
              "%s until all shards were writable, target %d ms: %s",
              ms(last), target, last <= target ? "met" : "MISSED"));
    }
    line(
        "rejoin",
        ms(report.rejoinMs())
            + (options.fault().needsNoFailover()
                ? " until all copies were in sync"
                : " until the old master was an in-sync replica"));
    out.append('\n');
    DrillSummary summary = new DrillSummary(report);
    line("rate", summary.rate());
    drawWrites();
    report.failures().forEach(failure -> line("RED", failure));
    line("verdict", summary.verdict());
    return out.toString();
  }

  private void drawTimeline() {
    for (WriteLog ledger : List.of(report.viaProxy(), report.viaSentinels())) {
      int[] counts =
          ledger.acknowledgedPerSpan(
              report.options().shard(),
              report.faultNanos() - (long) (LEAD_MS * 1e6),
              (long) (spanMs * 1e6),
              COLUMNS);
      int maximum = Math.max(1, Arrays.stream(counts).max().orElse(1));
      StringBuilder bars = new StringBuilder();
      for (int count : counts) {
        int level = count == 0 ? 0 : 1 + (count * (LEVELS.length() - 2)) / maximum;
        bars.append(LEVELS.charAt(level));
      }
      line(ledger.route(), bars.toString());
    }
    char[] marks = "·".repeat(COLUMNS).toCharArray();
    mark(marks, 0, 'F');
    mark(marks, report.detectionMs(), 'd');
    mark(marks, report.electionMs(), 'e');
    mark(marks, report.promotionMs(), 'p');
    mark(marks, report.firstWriteMs(report.viaSentinels()), 's');
    mark(marks, report.firstWriteMs(report.viaProxy()), 'w');
    line("", new String(marks).stripTrailing());
    line(
        "",
        "F fault, d detected, e elected, p promoted, s first write via sentinels, w via proxy;");
    line("", fill("one column is %.0f ms", spanMs));
  }

  private void mark(char[] marks, double atMs, char mark) {
    if (!Double.isNaN(atMs)) {
      int column = (int) ((LEAD_MS + atMs) / spanMs);
      if (column >= 0 && column < marks.length) {
        marks[column] = mark;
      }
    }
  }

  private void drawWrites() {
    for (WriteLog ledger : report.ledgers()) {
      line(
          ledger.route(),
          fill(
              "%d clients, %d writes acknowledged (%d confirmed by %s), %d reads, %d with"
                  + " unknown outcome",
              ledger.pages().size(),
              ledger.acknowledged(),
              ledger.replicated(),
              report.options().confirmedBy(),
              ledger.reads(),
              ledger.unknown()));
      line(
          "",
          fill(
              "lost %d (of which confirmed by %s: %d), duplicated %d",
              ledger.lost(),
              report.options().confirmedBy(),
              ledger.lostReplicated(),
              ledger.duplicated()));
      if (ledger != report.atOldMaster()) {
        ledger.errorsByKind().forEach((kind, count) -> line("", "error " + count + " x " + kind));
      }
    }
    line(
        "consistency",
        fill(
            "%d operations on %d shared keys: %s",
            report.registers().operations(),
            report.registers().keys(),
            report.registers().isLinearizable() ? "linearizable" : "NOT linearizable"));
    out.append('\n');
  }

  private void line(String name, String text) {
    out.append(fill("%-" + NAME_WIDTH + "s", name)).append(text).append('\n');
  }

  private static String ms(double value) {
    return Double.isNaN(value) ? "not seen" : fill("%.0f ms", value);
  }
}
