package io.vedette.drill.report;

import static io.vedette.drill.report.Markup.fill;

import io.vedette.cluster.text.TextTable;
import io.vedette.drill.check.Findings.Result;
import io.vedette.drill.check.Findings.Status;
import io.vedette.drill.check.Outcome;
import io.vedette.drill.fault.ChaosFault;
import io.vedette.drill.fault.FaultRunner.Event;
import io.vedette.drill.workload.ChaosWorkload;
import io.vedette.drill.workload.Statistics;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The result of a chaos drill, and its text and JSON forms.
 *
 * @param policy how the clients' writes were confirmed
 * @param loadMs how long the clients ran
 * @param skipped the selected faults that were never injected, with the reason
 */
public record ChaosReport(
    ChaosOptions options,
    String policy,
    long loadMs,
    List<Event> faults,
    Map<ChaosFault, String> skipped,
    Statistics statistics,
    List<Result> checks) {

  public boolean hasPassed() {
    return checks.stream().noneMatch(result -> result.status() == Status.FAILED);
  }

  String verdict() {
    return hasPassed() ? "green" : "red";
  }

  long injectedFaults() {
    return faults.stream().filter(Event::wasInjected).count();
  }

  /** The command that repeats the schedule, without the options that select the cluster. */
  String command() {
    return fill(
        "vedette drill chaos --seed %d --seconds %d --rate %d --confirm %s%s",
        options.seed(),
        options.seconds(),
        options.ratePerSecond(),
        policy,
        options.hasAllFaults()
            ? ""
            : options.faults().stream()
                .map(ChaosFault::id)
                .collect(Collectors.joining(",", " --faults ", "")));
  }

  /** The operations by workload and outcome; the first row is the heading. */
  List<List<String>> operationRows() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("workload", "confirmed", "refused", "unknown"));
    for (ChaosWorkload workload : ChaosWorkload.values()) {
      List<String> row = new ArrayList<>(List.of(workload.description()));
      for (Outcome outcome : Outcome.values()) {
        row.add(Long.toString(statistics.count(workload, outcome)));
      }
      rows.add(row);
    }
    return rows;
  }

  static String statusText(Result result) {
    return result.status() == Status.FAILED
        ? "FAILED (" + result.violations() + ")"
        : result.status().text();
  }

  /** The report for a terminal. */
  public String text() {
    StringBuilder out = new StringBuilder(TextTable.draw(operationRows())).append('\n');
    Map<String, Long> injected = new LinkedHashMap<>();
    faults.stream()
        .filter(Event::wasInjected)
        .forEach(event -> injected.merge(event.kind().id(), 1L, Long::sum));
    out.append(
        fill(
            "rate: %d confirmed operations/s (%d requested)\n",
            statistics.total(Outcome.CONFIRMED) * 1000 / Math.max(1, loadMs),
            options.ratePerSecond()));
    out.append("faults: ").append(counts(injected)).append('\n');
    skipped.forEach((kind, why) -> out.append("skipped " + kind.id() + ": " + why + "\n"));
    out.append("errors: ").append(counts(statistics.errors())).append("\n\n");
    for (Result result : checks) {
      out.append(fill("%-13s %s\n", statusText(result), result.check().description()));
      result.details().forEach(detail -> out.append(" ".repeat(16) + detail + "\n"));
    }
    return out
        + fill("\nto repeat: %s\nverdict: %s; %s; %s\n", command(), verdict(), safety(), time());
  }

  private String safety() {
    return hasPassed()
        ? "no transaction was lost, partially applied or applied twice"
        : checks.stream()
            .filter(result -> result.status() == Status.FAILED)
            .map(result -> result.check().id())
            .collect(Collectors.joining(", ", "failed checks: ", ""));
  }

  private String time() {
    return faults.stream()
        .filter(Event::wasInjected)
        .map(event -> event.endMs() - event.startMs())
        .max(Long::compare)
        .map(ms ->
            fill("the longest fault lasted %.1f s, including the wait for recovery", ms / 1e3))
        .orElse("no fault was injected");
  }

  private static String counts(Map<String, Long> counts) {
    return counts.isEmpty()
        ? "none"
        : counts.entrySet().stream()
            .map(one -> one.getValue() + " " + one.getKey())
            .collect(Collectors.joining(", "));
  }

  /** The report as maps and lists, for JSON. */
  public Map<String, Object> json() {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("drill", "chaos");
    json.put("verdict", verdict());
    // A string, because many JSON parsers round 64-bit integers.
    json.put("seed", Long.toString(options.seed()));
    json.put("confirm", policy);
    json.put("load_ms", loadMs);
    Map<String, Object> results = new LinkedHashMap<>();
    checks.forEach(result -> results.put(result.check().id(), json(result)));
    json.put("checks", results);
    Map<String, Object> operations = new LinkedHashMap<>();
    for (ChaosWorkload workload : ChaosWorkload.values()) {
      Map<String, Long> counts = new LinkedHashMap<>();
      for (Outcome outcome : Outcome.values()) {
        counts.put(id(outcome), statistics.count(workload, outcome));
      }
      operations.put(id(workload), counts);
    }
    json.put("operations", operations);
    json.put("errors", statistics.errors());
    json.put("faults", faults.stream().map(ChaosReport::json).toList());
    Map<String, String> reasons = new LinkedHashMap<>();
    skipped.forEach((kind, why) -> reasons.put(kind.id(), why));
    json.put("skipped_faults", reasons);
    json.put(
        "confirmed_per_second",
        statistics.seconds().stream().map(Statistics.Second::confirmed).toList());
    return json;
  }

  private static Map<String, Object> json(Result result) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("status", id(result.status()));
    json.put("violations", result.violations());
    json.put("details", result.details());
    return json;
  }

  private static Map<String, Object> json(Event event) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("kind", event.kind().id());
    json.put("target", event.target());
    json.put("start_ms", event.startMs());
    json.put("end_ms", event.endMs());
    json.put("error", event.wasInjected() ? null : event.error());
    return json;
  }

  private static String id(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
