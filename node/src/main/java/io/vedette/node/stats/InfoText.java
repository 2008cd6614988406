package io.vedette.node.stats;

import io.vedette.protocol.stats.HumanSize;
import java.util.Locale;

/** Builds INFO output: {@code name:value} lines under section headings. */
public final class InfoText implements StatsSink {

  private final StringBuilder text = new StringBuilder(4096);

  /** Starts a section, separated from the previous one by a blank line. */
  @Override
  public void section(String title) {
    if (!text.isEmpty()) {
      text.append("\r\n");
    }
    text.append("# ").append(title).append("\r\n");
  }

  @Override
  public InfoText count(String name, long value) {
    text.append(name).append(':').append(value).append("\r\n");
    return this;
  }

  @Override
  public InfoText text(String name, String value) {
    text.append(name).append(':').append(value).append("\r\n");
    return this;
  }

  @Override
  public InfoText measure(String name, double value, int decimals) {
    return text(name, decimal(value, decimals));
  }

  public static String decimal(double value, int decimals) {
    return String.format(Locale.ROOT, "%." + decimals + "f", value);
  }

  @Override
  public InfoText size(String name, long bytes) {
    return count(name, bytes).text(name + "_human", HumanSize.of(bytes));
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
