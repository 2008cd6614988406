package io.vedette.drill.report;

import static io.vedette.drill.report.Markup.fill;

import io.vedette.drill.load.WriteLog;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/** States the result of a single-fault drill in plain words, for its text and HTML reports. */
record DrillSummary(DrillReport report) {
  String rate() {
    return fill(
        "%d writes/s before the fault, %d overall (%d requested)",
        report.rateBeforeFault(), report.overallRate(), report.options().ratePerSecond());
  }

  /** Returns the verdict with both safety and time. The time does not decide the color. */
  String verdict() {
    return (report.green() ? "green: " + safety() : "red: " + failure()) + "; " + time();
  }

  private String safety() {
    long lost = sum(WriteLog::lost);
    return lost == 0
        ? "no acknowledged write was lost or applied twice"
        : fill("no confirmed write was lost or applied twice (unconfirmed writes lost: %d)", lost);
  }

  private String failure() {
    long lost = sum(WriteLog::lostReplicated);
    long duplicated = sum(WriteLog::duplicated);
    return lost + duplicated > 0
        ? fill("%d confirmed writes were lost and %d applied twice", lost, duplicated)
        : report.failures().getFirst() + "; " + safety();
  }

  private long sum(ToLongFunction<WriteLog> count) {
    return report.ledgers().stream().mapToLong(count).sum();
  }

  private String time() {
    double outageMs =
        Math.max(slowest(report::outageMs), report.coversAllShards() ? report.lastShardMs() : 0);
    if (Double.isNaN(outageMs)) {
      return "writes did not resume for all clients";
    }
    int targetMs = report.options().firstWriteTargetMs();
    return fill(
        "writes %s %.0f ms, %s the target of %d ms",
        report.options().fault().isJudgedByPause() ? "paused for" : "resumed after",
        outageMs,
        outageMs <= targetMs ? "within" : "slower than",
        targetMs);
  }

  private double slowest(ToDoubleFunction<WriteLog> durationMs) {
    return report.routes().stream().mapToDouble(durationMs).max().orElse(Double.NaN);
  }
}
