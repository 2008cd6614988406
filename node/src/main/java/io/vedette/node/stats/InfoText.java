package io.vedette.node.stats;

import java.util.Locale;

/** Builds INFO output: {@code name:value} lines under section headings. */
public final class InfoText implements StatsSink {
  private static final long KIB = 1024;
  private static final String[] UNITS = {"K", "M", "G", "T"};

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
    return count(name, bytes).text(name + "_human", human(bytes));
  }

  @Override
  public String toString() {
    return text.toString();
  }

  /** Formats a size in human-readable form, such as {@code 1.50M}. */
  public static String human(long bytes) {
    if (bytes < KIB) {
      return bytes + "B";
    }
    double value = bytes;
    int unit = -1;
    do {
      value /= KIB;
      unit++;
    } while (value >= KIB && unit + 1 < UNITS.length);
    return String.format(Locale.ROOT, "%.2f%s", value, UNITS[unit]);
  }
}
