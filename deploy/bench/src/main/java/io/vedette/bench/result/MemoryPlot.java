package io.vedette.bench.result;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Plots resident memory over time. */
public final class MemoryPlot {
  private static final int WIDTH = 72;
  private static final int HEIGHT = 12;
  private static final double MIB = 1 << 20;

  private MemoryPlot() {}

  /**
   * Draws both curves on one time axis.
   *
   * @param boundBytes the limit, drawn as a line
   */
  public static String draw(List<Long> vedette, List<Long> redis, long boundBytes) {
    long top = Math.max(boundBytes, Math.max(max(vedette), max(redis)));
    char[][] rows = new char[HEIGHT + 1][WIDTH];
    for (char[] row : rows) {
      Arrays.fill(row, ' ');
    }
    Arrays.fill(rows[row(boundBytes, top)], '-');
    for (int x = 0; x < WIDTH; x++) {
      rows[row(at(redis, x), top)][x] = 'r';
      rows[row(at(vedette, x), top)][x] = 'V';
    }
    StringBuilder text = new StringBuilder("resident MiB (V: vedette, r: redis, -: target)\n");
    for (int i = HEIGHT; i >= 0; i--) {
      text.append(String.format(Locale.ROOT, "%6.0f |", top / MIB * i / HEIGHT));
      text.append(new String(rows[i]).stripTrailing()).append('\n');
    }
    return text.toString();
  }

  public static long max(List<Long> samples) {
    return samples.stream().mapToLong(Long::longValue).max().orElse(0);
  }

  /** Returns the largest sample in the time span of column {@code x}. */
  private static long at(List<Long> samples, int x) {
    int from = samples.size() * x / WIDTH;
    int to = Math.max(from + 1, samples.size() * (x + 1) / WIDTH);
    return max(samples.subList(Math.min(from, samples.size() - 1), Math.min(to, samples.size())));
  }

  private static int row(long bytes, long top) {
    return (int) (bytes * HEIGHT / top);
  }
}
