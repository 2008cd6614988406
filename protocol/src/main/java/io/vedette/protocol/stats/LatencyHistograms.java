package io.vedette.protocol.stats;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import java.util.Arrays;

/**
 * Command latency histograms with a resolution of about one sixteenth of the value. Recording a
 * command costs one array increment. The commands of a batch share its time equally.
 */
public final class LatencyHistograms {
  private static final int SUB_BITS = 4;

  /** Longer durations are clamped to this value, about 18 minutes. */
  private static final long MAX_NS = (1L << 40) - 1;

  private static final int BUCKETS = bucket(MAX_NS) + 1;

  private final long[][] counts;

  public LatencyHistograms(CommandTable table) {
    counts = new long[table.size()][];
  }

  /** Returns the bucket index for a duration. */
  public static int bucket(long tookNs) {
    long ns = Math.clamp(tookNs, 0, MAX_NS);
    int exponent = 63 - Long.numberOfLeadingZeros(ns | 1);
    int shift = Math.max(0, exponent - SUB_BITS);
    return (shift << SUB_BITS) + (int) (ns >>> shift);
  }

  /** Highest time that falls into a bucket. */
  public static long highestNs(int bucket) {
    int shift = Math.max(0, (bucket >>> SUB_BITS) - 1);
    long sub = bucket - ((long) shift << SUB_BITS);
    return ((sub + 1) << shift) - 1;
  }

  /** Adds calls of a command to a bucket. */
  public void add(int commandId, int bucket, int calls) {
    long[] of = counts[commandId];
    if (of == null) {
      of = new long[BUCKETS];
      counts[commandId] = of;
    }
    of[bucket] += calls;
  }

  public boolean has(CommandSpec spec) {
    return counts[spec.id()] != null;
  }

  public long calls(CommandSpec spec) {
    return has(spec) ? Arrays.stream(counts[spec.id()]).sum() : 0;
  }

  /** Returns the number of calls in the buckets whose upper bound is at most {@code ns}. */
  public long callsWithin(CommandSpec spec, long ns) {
    long sum = 0;
    long[] of = counts[spec.id()];
    for (int i = 0; i < BUCKETS && highestNs(i) <= ns; i++) {
      sum += of[i];
    }
    return sum;
  }

  /**
   * Adds a command's calls to coarser buckets.
   *
   * @param highestNs the ascending upper bounds; the last bucket has none
   */
  public void addTo(long[] coarse, CommandSpec spec, long[] highestNs) {
    long[] of = counts[spec.id()];
    int at = 0;
    for (int i = 0; i < BUCKETS; i++) {
      if (of[i] > 0) {
        while (at < highestNs.length && highestNs(i) > highestNs[at]) {
          at++;
        }
        coarse[at] += of[i];
      }
    }
  }

  /** Returns a percentile of the command's latency, in nanoseconds. */
  public long percentileNs(CommandSpec spec, double percent) {
    long wanted = Math.max(1, (long) Math.ceil(calls(spec) * percent / 100));
    long[] of = counts[spec.id()];
    long sum = 0;
    for (int i = 0; i < BUCKETS; i++) {
      sum += of[i];
      if (sum >= wanted) {
        return highestNs(i);
      }
    }
    return 0;
  }

  public void reset() {
    Arrays.fill(counts, null);
  }
}
