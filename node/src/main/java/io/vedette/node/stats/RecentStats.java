package io.vedette.node.stats;

import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandTable;
import java.util.Arrays;

/**
 * Keeps a time series of command and traffic rates for the last hour, so that the dashboard can
 * show what happened before it was opened. Confined to the shard's thread.
 */
public final class RecentStats {
  /** The interval between data points. */
  public static final int EVERY_MS = 10_000;

  /** The number of data points kept, which covers an hour. */
  public static final int POINTS = 360;

  /** The per-second rates recorded at each point. */
  public enum Measure {
    READS,
    WRITES,
    RECEIVED_BYTES,
    SENT_BYTES
  }

  private static final int MEASURES = Measure.values().length;

  /** One ring buffer per measure, indexed by interval number modulo {@link #POINTS}. */
  private final long[][] perSecond = new long[MEASURES][POINTS];

  private final long[] counted = new long[MEASURES];
  private final boolean[] reads;
  private final boolean[] writes;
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

  /**
   * Records a data point once per interval.
   *
   * @param calls the cumulative call count of each command
   */
  void sample(long monotonicMs, long[] calls, NetworkStats traffic) {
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
    if (latest >= 0) {
      // Fill in the intervals that were missed while the thread was stalled.
      long first = Math.max(latest + 1, interval - POINTS + 1);
      for (int i = 0; i < MEASURES; i++) {
        long rate = Math.max(0, current[i] - counted[i]) * 1000 / (monotonicMs - sampledAtMs);
        for (long point = first; point <= interval; point++) {
          perSecond[i][(int) (point % POINTS)] = rate;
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
      points[i] = perSecond[measure.ordinal()][(int) Math.floorMod(latest + 1 + i, (long) POINTS)];
    }
    return points;
  }
}
