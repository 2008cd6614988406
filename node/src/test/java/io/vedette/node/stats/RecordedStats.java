package io.vedette.node.stats;

import java.util.LinkedHashMap;
import java.util.Map;

/** Records reported statistics by name for assertions. */
public final class RecordedStats implements StatsSink {
  public final Map<String, Object> stats = new LinkedHashMap<>();

  @Override
  public StatsSink count(String name, long value) {
    stats.put(name, value);
    return this;
  }

  @Override
  public StatsSink measure(String name, double value, int decimals) {
    stats.put(name, value);
    return this;
  }

  @Override
  public StatsSink text(String name, String value) {
    stats.put(name, value);
    return this;
  }
}
