package io.vedette.node.proxy.service;

import io.vedette.control.message.ServiceReport.Traffic;
import io.vedette.protocol.stats.LatencyHistograms;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Counts the outcomes of the commands for one shard. Not thread-safe. */
public final class TrafficCounter {
  /**
   * The errors that the database causes. Where a script might return the same code for its own
   * reasons, the prefix is longer.
   */
  private static final List<byte[]> FAULTS =
      Stream.of(
              "MASTERDOWN ",
              "LOADING ",
              "MISCONF ",
              "NOREPLICAS ",
              "UNKNOWN The ",
              "UNBLOCKED The connection to the master",
              "TRYAGAIN The cross-shard",
              "TRYAGAIN A cross-shard",
              "BUSY Redis is busy",
              "OOM command not allowed",
              "READONLY This cluster refuses writes",
              "READONLY This cluster was replaced")
          .flatMap(
              code -> Stream.of("-" + code, "-EXECABORT Transaction discarded because of: " + code))
          .map(prefix -> prefix.getBytes(StandardCharsets.US_ASCII))
          .toList();

  private static final int MAX_ERROR_BYTES = 200;

  /** Joins four buckets, which leaves a resolution of a quarter of the value. */
  private static final int COARSENING_BITS = 2;

  private static final int BUCKETS = bucket(Long.MAX_VALUE) + 1;

  private final long[] latencies = new long[BUCKETS];
  long commands;
  long failedCommands;
  long oldestWaitMs;

  /** The first error, or empty. */
  String error = "";

  /** The period that spans the failures and the long waits. */
  long symptomsSinceMs = Long.MAX_VALUE;

  long symptomsUntilMs = Long.MIN_VALUE;

  private static int bucket(long tookNs) {
    return LatencyHistograms.bucket(tookNs) >> COARSENING_BITS;
  }

  /** Counts a command that was answered or has blocked. */
  public void onEnded(long tookMicros) {
    commands++;
    latencies[bucket(tookMicros * 1000)]++;
  }

  /** Counts an error reply as a failure, unless the application has caused it. */
  public void onError(byte[] bytes, int from, int to, long nowMs) {
    if (isFault(bytes, from, to)) {
      if (failedCommands++ == 0) {
        int length = Math.min(to - from - 1, MAX_ERROR_BYTES);
        error =
            new String(bytes, from + 1, length, StandardCharsets.UTF_8)
                .replaceAll("\\p{Cc}", " ")
                .strip();
      }
      noteSymptom(nowMs, nowMs);
    }
  }

  private static boolean isFault(byte[] bytes, int from, int to) {
    for (int i = 0; i < FAULTS.size(); i++) {
      byte[] prefix = FAULTS.get(i);
      if (Arrays.equals(
          prefix, 0, prefix.length, bytes, from, Math.min(to, from + prefix.length))) {
        return true;
      }
    }
    return false;
  }

  /** Notes how long a command has waited until now. */
  public void onWaited(long waitMs, long nowMs) {
    oldestWaitMs = Math.max(oldestWaitMs, waitMs);
    if (waitMs >= ServiceMonitor.MAX_WAIT_IN_OUTAGE_MS) {
      noteSymptom(nowMs - waitMs, nowMs);
    }
  }

  private void noteSymptom(long sinceMs, long untilMs) {
    symptomsSinceMs = Math.min(symptomsSinceMs, sinceMs);
    symptomsUntilMs = untilMs;
  }

  boolean isEmpty() {
    return commands == 0 && failedCommands == 0 && oldestWaitMs == 0;
  }

  void add(TrafficCounter other) {
    for (int i = 0; i < BUCKETS; i++) {
      latencies[i] += other.latencies[i];
    }
    commands += other.commands;
    failedCommands += other.failedCommands;
    oldestWaitMs = Math.max(oldestWaitMs, other.oldestWaitMs);
  }

  void clear() {
    startInterval();
    commands = 0;
    failedCommands = 0;
    error = "";
    symptomsSinceMs = Long.MAX_VALUE;
    symptomsUntilMs = Long.MIN_VALUE;
  }

  /** Forgets the times, and keeps the counts. */
  void startInterval() {
    Arrays.fill(latencies, 0);
    oldestWaitMs = 0;
  }

  Traffic summarize(String shard) {
    return new Traffic(
        shard, commands, failedCommands, oldestWaitMs, percentileMicros(50), percentileMicros(99));
  }

  private long percentileMicros(int percent) {
    long remaining = Math.ceilDiv(Arrays.stream(latencies).sum() * percent, 100);
    for (int i = 0; i < BUCKETS && remaining > 0; i++) {
      remaining -= latencies[i];
      if (remaining <= 0) {
        // The middle of the bucket.
        return LatencyHistograms.highestNs((i << COARSENING_BITS) + 1) / 1000;
      }
    }
    return 0;
  }
}
