package io.vedette.bench.result;

import io.vedette.cluster.text.TextTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A table of benchmark results that compares Vedette with Redis and with a target.
 *
 * @param title the heading of the first column
 */
public record ResultTable(String title, List<Row> rows) {
  /**
   * One benchmark result.
   *
   * @param redis NaN if redis-server does not support the workload
   * @param ratio Vedette's result divided by Redis's
   * @param bound the target for Vedette's result or for the ratio
   */
  public record Row(
      String name, String unit, double vedette, double redis, double ratio, Bound bound) {
    public Row(String name, String unit, double vedette, double redis, Bound bound) {
      this(name, unit, vedette, redis, vedette / redis, bound);
    }

    /** Alternates between the servers, so that drift in machine speed affects both equally. */
    public static Row ofTurns(
        String name, String unit, int turns, Measurement vedette, Measurement redis, Bound bound)
        throws IOException {
      List<Double> ours = new ArrayList<>();
      List<Double> theirs = new ArrayList<>();
      for (int i = 0; i < turns; i++) {
        ours.add(vedette.take());
        theirs.add(redis.take());
      }
      return ofRounds(name, unit, ours, theirs, bound);
    }

    /** Creates a row from the medians of alternating rounds. */
    public static Row ofRounds(
        String name, String unit, List<Double> vedette, List<Double> redis, Bound bound) {
      double ratio = Median.ofRatios(vedette, redis);
      return new Row(name, unit, Median.of(vedette), Median.of(redis), ratio, bound);
    }

    boolean isMet() {
      double value = bound.ofRatio() ? ratio : vedette;
      return bound.atLeast() ? value >= bound.limit() : value <= bound.limit();
    }
  }

  /** Measures one side once. */
  public interface Measurement {
    double take() throws IOException;
  }

  /** The target that a result must meet. */
  public record Bound(boolean atLeast, double limit, boolean ofRatio) {
    public static Bound atMost(double limit) {
      return new Bound(false, limit, false);
    }

    public static Bound atLeast(double limit) {
      return new Bound(true, limit, false);
    }

    public static Bound ratioAtMost(double limit) {
      return new Bound(false, limit, true);
    }

    public static Bound ratioAtLeast(double limit) {
      return new Bound(true, limit, true);
    }

    String text() {
      return (atLeast ? ">= " : "<= ") + number(limit) + (ofRatio ? " x redis" : "");
    }
  }

  public ResultTable {
    rows = List.copyOf(rows);
  }

  /** Formats the results as a table that ends with a newline. */
  public String text() {
    List<List<String>> table = new ArrayList<>();
    table.add(List.of(title, "UNIT", "VEDETTE", "REDIS", "RATIO", "TARGET", ""));
    for (Row row : rows) {
      boolean both = !Double.isNaN(row.redis());
      table.add(
          List.of(
              row.name(),
              row.unit(),
              number(row.vedette()),
              both ? number(row.redis()) : "-",
              both && row.redis() != 0 ? number(row.ratio()) : "-",
              row.bound().text(),
              row.isMet() ? "met" : "MISSED"));
    }
    return TextTable.draw(table);
  }

  /** Returns the results by name, for JSON output. */
  public Map<String, Object> stats() {
    List<Map<String, Object>> all = new ArrayList<>();
    for (Row row : rows) {
      Map<String, Object> result = new LinkedHashMap<>();
      result.put("name", row.name());
      result.put("unit", row.unit());
      result.put("vedette", row.vedette());
      if (!Double.isNaN(row.redis())) {
        result.put("redis", row.redis());
      }
      if (!Double.isNaN(row.redis()) && row.redis() != 0) {
        result.put("ratio", row.ratio());
      }
      result.put("target", row.bound().text());
      result.put("met", row.isMet());
      all.add(result);
    }
    return Map.of("rows", all);
  }

  private static String number(double value) {
    String format = value >= 1000 ? "%.0f" : value >= 10 ? "%.1f" : "%.2f";
    return String.format(Locale.ROOT, format, value);
  }
}
