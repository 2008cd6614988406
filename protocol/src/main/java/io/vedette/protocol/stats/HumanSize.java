package io.vedette.protocol.stats;

import java.util.Locale;

/** Formats sizes for INFO fields such as {@code used_memory_human}. */
public final class HumanSize {
  private static final long KIB = 1024;
  private static final String[] UNITS = {"K", "M", "G", "T"};

  private HumanSize() {}

  /** Formats a size in human-readable form, such as {@code 1.50M}. */
  public static String of(long bytes) {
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
