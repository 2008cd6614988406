package io.vedette.node.stats;

import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandTable;
import io.vedette.store.keyspace.KeyspaceStats;
import java.util.Arrays;
import java.util.function.LongSupplier;

/**
 * Keeps a time series of traffic, lookups and memory for the last hour, so that the dashboard can
 * show what happened before it was opened. Confined to the shard's thread.
 */
public final class RecentStats {
  /** The interval between data points. */
  public static final int EVERY_MS = 10_000;

  /** The number of data points kept, which covers an hour. */
  public static final int POINTS = 360;

  /** The values recorded at each point. */
  public enum Measure {
    // Rates per second.
    READS,
    WRITES,
    RECEIVED_BYTES,
    SENT_BYTES,
    // Counts per interval, because a low rate would be rounded to 0.
    HITS,
    MISSES,
    EVICTIONS,
    // The value at the end of the interval.
    MEMORY_BYTES
  }

  private static final int MEASURES = Measure.values().length;

  /**
   * One ring buffer per measure, indexed by interval number modulo {@link #POINTS}. A float is
   * exact enough for a chart, and half as large as a long.
   */
  private final float[][] values = new float[MEASURES][POINTS];

  private final long[] counted = new long[MEASURES];
  private final boolean[] reads;
  private final boolean[] writes;
  private LongSupplier memoryBytes = () -> 0;
  private long latest = -1;
  private long sampledAtMs;

  RecentStats(CommandTable table) {
    reads = new boolean[table.size()];
    writes = new boolean[table.size()];
    for (int id = 0; id < reads.length; id++) {
      reads[id] = table.byId(id).has(CommandFlag.READONLY);
      writes[id] = table.byId(id).isWrite();
    }
  }

  public void setMemoryGauge(LongSupplier usedBytes) {
    memoryBytes = usedBytes;
  }

  /**
   * Records a data point once per interval.
   *
   * @param calls the cumulative call count of each command
   */
  void sample(long monotonicMs, long[] calls, NetworkStats traffic, KeyspaceStats keys) {
    long interval = monotonicMs / EVERY_MS;
    if (interval == latest) {
      return;
    }
    long[] current = new long[MEASURES];
    for (int id = 0; id < calls.length; id++) {
      current[Measure.READS.ordinal()] += reads[id] ? calls[id] : 0;
      current[Measure.WRITES.ordinal()] += writes[id] ? calls[id] : 0;
    }
    current[Measure.RECEIVED_BYTES.ordinal()] = traffic.receivedBytes();
    current[Measure.SENT_BYTES.ordinal()] = traffic.sentBytes();
    current[Measure.HITS.ordinal()] = keys.hits();
    current[Measure.MISSES.ordinal()] = keys.misses();
    current[Measure.EVICTIONS.ordinal()] = keys.evictedKeys();
    if (latest >= 0) {
      // Fill in the intervals that were missed while the thread was stalled.
      long first = Math.max(latest + 1, interval - POINTS + 1);
      for (int i = 0; i < MEASURES; i++) {
        float perMs = Math.max(0, current[i] - counted[i]) / (float) (monotonicMs - sampledAtMs);
        float value =
            i == Measure.MEMORY_BYTES.ordinal()
                ? memoryBytes.getAsLong()
                : perMs * (i < Measure.HITS.ordinal() ? 1000 : EVERY_MS);
        for (long point = first; point <= interval; point++) {
          values[i][(int) (point % POINTS)] = value;
        }
      }
    }
    System.arraycopy(current, 0, counted, 0, MEASURES);
    latest = interval;
    sampledAtMs = monotonicMs;
  }

  /** Called when the counters restart at 0. Recorded points are kept. */
  void onCountersReset() {
    Arrays.fill(counted, 0);
  }

  /** Returns the data points of a measure, oldest first. */
  public long[] points(Measure measure) {
    long[] points = new long[POINTS];
    for (int i = 0; i < POINTS; i++) {
      points[i] =
          Math.round((double) values[measure.ordinal()][Math.floorMod(latest + 1 + i, POINTS)]);
    }
    return points;
  }
}
