package io.vedette.bench.result;

import java.util.List;
import java.util.stream.IntStream;

/** Computes medians of repeated measurements. */
public final class Median {
  private Median() {}

  /** The middle value, or the mean of the two in the middle; values must not be empty. */
  public static double of(List<Double> values) {
    double[] sorted = values.stream().mapToDouble(Double::doubleValue).sorted().toArray();
    int middle = sorted.length / 2;
    return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
  }

  /**
   * Returns the median of the pairwise ratios. Unlike the ratio of the medians, this cancels out
   * slowdowns of the machine, which affect both values of a pair.
   */
  static double ofRatios(List<Double> values, List<Double> references) {
    return of(
        IntStream.range(0, values.size())
            .mapToObj(i -> values.get(i) / references.get(i))
            .toList());
  }
}
