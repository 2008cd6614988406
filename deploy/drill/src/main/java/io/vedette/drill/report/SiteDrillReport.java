package io.vedette.drill.report;

import static io.vedette.drill.report.Markup.fill;
import static io.vedette.drill.report.ReportPage.section;
import static io.vedette.drill.report.ReportPage.table;

import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The result of the site drill, and its text, JSON and HTML forms.
 *
 * @param results the measurements so far, in the order of the drill
 */
public record SiteDrillReport(Map<Result, Long> results, List<String> violations) {
  /** A measurement of the drill. Its lower-case name is its JSON field. */
  public enum Result {
    WRITES_PER_SECOND("writes/s before the disaster"),
    LOST_WRITES("writes lost in the disaster"),
    LOST_MS("their period (ms)"),
    PROMOTION_MS("promotion to first write (ms)"),
    SAVED_WRITES("lost writes saved by rejoin"),
    SWITCHOVER_LOST_WRITES("writes lost in the switchover"),
    SWITCHOVER_GAP_MS("longest pause of writes (ms)"),
    VERIFIED_WRITES("writes verified");

    private final String label;

    Result(String label) {
      this.label = label;
    }
  }

  public boolean hasPassed() {
    return violations.isEmpty();
  }

  private String verdict() {
    return hasPassed() ? "green" : "red";
  }

  public String text() {
    StringBuilder out = new StringBuilder();
    results.forEach((result, value) -> out.append(fill("%-32s%d\n", result.label, value)));
    violations.forEach(violation -> out.append("FAILED: ").append(violation).append('\n'));
    String safety =
        hasPassed()
            ? fill(
                "the disaster lost %d writes, which rejoin saved, and the switchover lost none",
                results.get(Result.LOST_WRITES))
            : "the drill could not show that a change of sites is safe";
    String time =
        results.containsKey(Result.PROMOTION_MS)
            ? fill("the promotion took %d ms", results.get(Result.PROMOTION_MS))
            : "no promotion finished";
    return out + fill("\nverdict: %s; %s; %s\n", verdict(), safety, time);
  }

  /** Returns the report as maps and lists, for JSON. */
  public Map<String, Object> json() {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("drill", "lose-site");
    json.put("verdict", verdict());
    json.put("violations", violations);
    results.forEach((result, value) -> json.put(result.name().toLowerCase(Locale.ROOT), value));
    return json;
  }

  public String html(ZonedDateTime at) {
    List<List<String>> rows = new ArrayList<>(List.of(List.of("item", "result")));
    results.forEach((result, value) -> rows.add(List.of(result.label, value.toString())));
    violations.forEach(text -> rows.add(List.of("FAILED", text)));
    return ReportPage.of(
        "Site drill",
        hasPassed(),
        "a disaster and the way back",
        at,
        section("Results", table(rows)));
  }
}
