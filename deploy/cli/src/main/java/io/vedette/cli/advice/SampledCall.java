package io.vedette.cli.advice;

import io.vedette.cli.importer.connection.Latin1;
import io.vedette.protocol.slot.KeyPlacement;
import java.util.List;
import java.util.stream.Stream;

/**
 * A sampled transaction or script.
 *
 * @param names the distinct keys, or their hash tags
 * @param weight the number of calls that this sample represents
 */
public record SampledCall(List<String> names, double weight) {
  boolean isSplit(KeyPlacement placement) {
    return slots(placement) > 1;
  }

  /** Assumes that slots go to random shards, because the sentinels assign them later, by load. */
  double crossingProbability(KeyPlacement placement, int shards) {
    return 1 - Math.pow(shards, 1.0 - Math.max(1, slots(placement)));
  }

  private long slots(KeyPlacement placement) {
    return names.stream().mapToInt(name -> placement.slotOf(Latin1.bytes(name))).distinct().count();
  }

  static double totalWeight(Stream<SampledCall> calls) {
    return calls.mapToDouble(SampledCall::weight).sum();
  }
}
