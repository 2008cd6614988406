package io.vedette.drill.report;

import io.vedette.drill.fault.MasterFault;
import io.vedette.drill.load.WriteLog;
import java.util.List;
import java.util.Locale;

/**
 * Renders a {@link DrillReport} as text: a timeline, the results with their targets, and the
 * verdict.
 */
public final class DrillText {
  private static final int COLUMNS = 64;
  private static final int NAME_WIDTH = 19;
  private static final double LEAD_MS = 250;
  private static final String LEVELS = " ▁▂▃▄▅▆▇█";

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
    StringBuilder out = new StringBuilder();
    DrillOptions options = report.options();
    out.append(
        String.format(
            Locale.ROOT,
            "%s of shard-%d: %s -> %s%n%n",
            options.fault().command(),
            options.shard(),
            report.oldMaster(),
            report.newMaster()));
    drawTimeline(out);
    int target = options.firstWriteTargetMs();
    out.append('\n');
    if (options.fault() != MasterFault.HANDOVER) {
      line(out, "detection", ms(report.detectionMs()) + " after the fault (+sdown)");
      line(out, "quorum", ms(report.objectiveMs()) + " (+odown)");
      line(out, "election", ms(report.electionMs()) + " (+elected-leader)");
    }
    line(out, "promotion", ms(report.promotionMs()) + " (+switch-master)");
    for (WriteLog ledger : report.routes()) {
      double first = report.firstWriteMs(ledger);
      line(
          out,
          "first write",
          String.format(
              Locale.ROOT,
              "%s %s, target %d ms: %s; longest stall %s",
              ms(first),
              ledger.route(),
              target,
              first <= target ? "met" : "MISSED",
              ms(report.longestStallMs(ledger))));
    }
    if (report.coversAllShards()) {
      double last = report.lastShardMs();
      line(
          out,
          "last shard",
          String.format(
              Locale.ROOT,
              "%s until all shards were writable, target %d ms: %s",
              ms(last),
              target,
              last <= target ? "met" : "MISSED"));
    }
    line(
        out,
        "rejoin",
        ms(report.rejoinMs())
            + (options.fault().needsNoFailover()
                ? " until all copies were in sync"
                : " until the old master was an in-sync replica"));
    out.append('\n');
    drawWrites(out);
    report.failures().forEach(failure -> line(out, "RED", failure));
    line(out, "verdict", report.green() ? "green" : "red");
    return out.toString();
  }

  private void drawTimeline(StringBuilder out) {
    for (WriteLog ledger : List.of(report.viaProxy(), report.viaSentinels())) {
      int[] counts =
          ledger.acknowledgedPerSpan(
              report.options().shard(),
              report.faultNanos() - (long) (LEAD_MS * 1e6),
              (long) (spanMs * 1e6),
              COLUMNS);
      int maximum = Math.max(1, java.util.Arrays.stream(counts).max().orElse(1));
      StringBuilder bars = new StringBuilder();
      for (int count : counts) {
        int level = count == 0 ? 0 : 1 + (count * (LEVELS.length() - 2)) / maximum;
        bars.append(LEVELS.charAt(level));
      }
      line(out, ledger.route(), bars.toString());
    }
    char[] marks = "·".repeat(COLUMNS).toCharArray();
    mark(marks, 0, 'F');
    mark(marks, report.detectionMs(), 'd');
    mark(marks, report.electionMs(), 'e');
    mark(marks, report.promotionMs(), 'p');
    mark(marks, report.firstWriteMs(report.viaSentinels()), 's');
    mark(marks, report.firstWriteMs(report.viaProxy()), 'w');
    line(out, "", new String(marks).stripTrailing());
    line(
        out,
        "",
        "F fault, d detected, e elected, p promoted, s first write via sentinels, w via proxy;");
    line(out, "", String.format(Locale.ROOT, "one column is %.0f ms", spanMs));
  }

  private void mark(char[] marks, double atMs, char mark) {
    if (!Double.isNaN(atMs)) {
      int column = (int) ((LEAD_MS + atMs) / spanMs);
      if (column >= 0 && column < marks.length) {
        marks[column] = mark;
      }
    }
  }

  private void drawWrites(StringBuilder out) {
    for (WriteLog ledger : report.ledgers()) {
      line(
          out,
          ledger.route(),
          String.format(
              Locale.ROOT,
              "%d clients, %d writes acknowledged (%d confirmed by %s), %d reads, %d with"
                  + " unknown outcome",
              ledger.pages().size(),
              ledger.acknowledged(),
              ledger.replicated(),
              report.options().confirmedBy(),
              ledger.reads(),
              ledger.unknown()));
      line(
          out,
          "",
          String.format(
              Locale.ROOT,
              "lost %d (of which confirmed by %s: %d), duplicated %d",
              ledger.lost(),
              report.options().confirmedBy(),
              ledger.lostReplicated(),
              ledger.duplicated()));
      if (ledger != report.atOldMaster()) {
        ledger
            .errorsByKind()
            .forEach((kind, count) -> line(out, "", "error " + count + " x " + kind));
      }
    }
    line(
        out,
        "consistency",
        String.format(
            Locale.ROOT,
            "%d operations on %d shared keys: %s",
            report.registers().operations(),
            report.registers().keys(),
            report.registers().isLinearizable() ? "linearizable" : "NOT linearizable"));
    out.append('\n');
  }

  private static void line(StringBuilder out, String name, String text) {
    out.append(String.format(Locale.ROOT, "%-" + NAME_WIDTH + "s", name)).append(text).append('\n');
  }

  private static String ms(double value) {
    return Double.isNaN(value) ? "not seen" : String.format(Locale.ROOT, "%.0f ms", value);
  }
}
