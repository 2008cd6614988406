package io.vedette.node.figures;

import java.util.LinkedHashMap;
import java.util.Map;

/** Figures by their names. */
public final class RecordedStats implements StatsSink {
  public final Map<String, Object> figures = new LinkedHashMap<>();

  @Override
  public StatsSink count(String name, long value) {
    figures.put(name, value);
    return this;
  }

  @Override
  public StatsSink measure(String name, double value, int decimals) {
    figures.put(name, value);
    return this;
  }

  @Override
  public StatsSink text(String name, String value) {
    figures.put(name, value);
    return this;
  }
}
