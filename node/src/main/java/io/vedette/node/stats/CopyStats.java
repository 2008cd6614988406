package io.vedette.node.stats;

import io.vedette.auth.acl.DenialLog;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.stats.LatencyHistograms;
import io.vedette.protocol.stats.RateMeter;
import io.vedette.store.keyspace.KeyspaceStats;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * The counters that INFO reports for a shard copy, since startup or the last CONFIG RESETSTAT.
 * Confined to the shard's thread.
 *
 * <p>Time is measured per batch, because reading the clock is expensive compared with a fast
 * command. The commands of a batch share its time equally.
 */
public final class CopyStats {
  private final DenialLog denialLog = new DenialLog();

  private static final int MAX_ERROR_CODES = 128;
  private static final int MAX_QUIET_COMMANDS_PER_SECOND = 10;

  /** A proxy's report of a slow command is not counted as another command. */
  private final CommandSpec slowReport;

  private final long[] calls;

  /** Calls that came from the master. */
  private final long[] streamed;

  private final long[] nanos;
  private final long[] rejected;
  private final long[] failed;
  private final Map<String, Long> errors = new TreeMap<>();
  private LatencyHistograms histograms;
  private int[] inBatch = new int[64];
  private int batchSize;
  private long commands;
  private long connections;
  private long rejectedConnections;
  private long errorReplies;
  private long streamFailures;
  private long changes;
  private final RateMeter commandRate = new RateMeter();
  private final RateMeter cycleRate = new RateMeter();
  private final NetworkStats traffic = new NetworkStats();
  private final RecentStats recent;
  private long cycles;
  private long cycleNanos;
  private long expiryNanos;
  private long sampledAtMs;

  public CopyStats(CommandTable table) {
    slowReport = table.find("vedette|slow");
    calls = new long[table.size()];
    streamed = new long[table.size()];
    nanos = new long[table.size()];
    rejected = new long[table.size()];
    failed = new long[table.size()];
    recent = new RecentStats(table);
  }

  /** Sets the histograms that also record command latencies; null for none. */
  public void histograms(LatencyHistograms histograms) {
    this.histograms = histograms;
  }

  /** Counts an executed command; {@link #recordBatchDuration} adds its time later. */
  public void recordCall(CommandSpec spec) {
    if (spec != slowReport) {
      calls[spec.id()]++;
      counted(spec);
    }
  }

  /** Counts a command from the master's replication stream. */
  public void streamed(CommandSpec spec) {
    streamed[spec.id()]++;
    counted(spec);
  }

  private void counted(CommandSpec spec) {
    commands++;
    if (batchSize == inBatch.length) {
      inBatch = Arrays.copyOf(inBatch, batchSize * 2);
    }
    inBatch[batchSize++] = spec.id();
  }

  /** Records a command that had blocked, with its execution time. */
  public void recordBlockedCall(CommandSpec spec, long elapsedNs) {
    commands++;
    calls[spec.id()]++;
    nanos[spec.id()] += elapsedNs;
    if (histograms != null) {
      histograms.add(spec.id(), LatencyHistograms.bucket(elapsedNs), 1);
    }
  }

  /** Records the total time of the commands executed since the last call. */
  public void recordBatchDuration(long elapsedNs) {
    cycles++;
    cycleNanos += elapsedNs;
    if (batchSize > 0) {
      long share = elapsedNs / batchSize;
      int bucket = LatencyHistograms.bucket(share);
      int from = 0;
      while (from < batchSize) {
        // Pipelines often repeat one command, so each run is recorded in one step.
        int id = inBatch[from];
        int to = from + 1;
        while (to < batchSize && inBatch[to] == id) {
          to++;
        }
        nanos[id] += share * (to - from);
        if (histograms != null) {
          histograms.add(id, bucket, to - from);
        }
        from = to;
      }
      batchSize = 0;
    }
  }

  /** Counts a command rejected before execution; {@code spec} is null for an unknown one. */
  public void rejected(CommandSpec spec, Refusal refusal) {
    if (spec != null) {
      rejected[spec.id()]++;
    }
    errorReply(refusal.reply());
  }

  /** Counts an executed command that returned an error. */
  public void failed(CommandSpec spec, String error) {
    failed[spec.id()]++;
    errorReply(error);
  }

  /** Counts a failed command whose error was already counted for a nested call. */
  public void recordNestedFailure(CommandSpec spec) {
    failed[spec.id()]++;
  }

  private void errorReply(String error) {
    errorReplies++;
    int space = error.indexOf(' ');
    String code = space < 0 ? error : error.substring(0, space);
    if (errors.size() < MAX_ERROR_CODES || errors.containsKey(code)) {
      errors.merge(code, 1L, Long::sum);
    }
  }

  public void recordChanges(long keys) {
    changes += keys;
  }

  public void recordConnection() {
    connections++;
  }

  public void recordRejectedConnection() {
    rejectedConnections++;
  }

  /** Takes a sample for {@link #commandsPerSecond} that stands for this many ticks. */
  public void sample(long monotonicMs, int ticks, KeyspaceStats keys) {
    long elapsedMs = monotonicMs - sampledAtMs;
    if (elapsedMs > 0) {
      commandRate.sample(commands, elapsedMs, ticks);
      cycleRate.sample(cycles, elapsedMs, ticks);
      traffic.sample(elapsedMs, ticks);
      recent.sample(monotonicMs, calls, traffic, keys);
      sampledAtMs = monotonicMs;
    }
  }

  /** Mean of the latest samples. */
  public long commandsPerSecond() {
    return commandRate.perSecond();
  }

  /** Whether the command rate is so low that its measurement may be a second out of date. */
  public boolean isQuiet() {
    return commandsPerSecond() <= MAX_QUIET_COMMANDS_PER_SECOND;
  }

  public NetworkStats traffic() {
    return traffic;
  }

  /** Returns the time series of the last hour. */
  public RecentStats recent() {
    return recent;
  }

  /** Records the duration of an active expiry cycle. */
  public void recordExpiryCycle(long elapsedNs) {
    expiryNanos += elapsedNs;
  }

  /** Reports the event loop's INFO fields. A cycle is one batch of one client. */
  public void reportEventLoopStats(StatsSink out) {
    out.count("total_reads_processed", traffic.reads())
        .count("total_writes_processed", traffic.writes())
        .count("eventloop_cycles", cycles)
        .count("eventloop_duration_sum", cycleNanos / 1000)
        .count("eventloop_duration_cmd_sum", cycleNanos / 1000)
        .count("instantaneous_eventloop_cycles_per_sec", cycleRate.perSecond())
        .count(
            "instantaneous_eventloop_duration_usec", cycles == 0 ? 0 : cycleNanos / cycles / 1000);
  }

  /** Returns the time spent deleting expired keys, in milliseconds. */
  public long expiryMs() {
    return expiryNanos / 1_000_000;
  }

  /** Keys changed; never reset, for the count of changes since a snapshot. */
  public long changes() {
    return changes;
  }

  public long commands() {
    return commands;
  }

  public long connections() {
    return connections;
  }

  public long rejectedConnections() {
    return rejectedConnections;
  }

  public long errorReplies() {
    return errorReplies;
  }

  /** Counts a command of the master's replication stream that failed on this replica. */
  public void recordStreamFailure() {
    streamFailures++;
  }

  public long streamFailures() {
    return streamFailures;
  }

  public DenialLog denialLog() {
    return denialLog;
  }

  /** Returns the number of error replies by error prefix. */
  public Map<String, Long> errors() {
    return errors;
  }

  public long calls(CommandSpec spec) {
    return calls[spec.id()] + streamed[spec.id()];
  }

  /** Time spent in the command, in nanoseconds. */
  public long nanos(CommandSpec spec) {
    return nanos[spec.id()];
  }

  public long rejected(CommandSpec spec) {
    return rejected[spec.id()];
  }

  public long failed(CommandSpec spec) {
    return failed[spec.id()];
  }

  /** Resets all counters except {@link #changes}. */
  public void reset() {
    Arrays.fill(calls, 0);
    Arrays.fill(streamed, 0);
    Arrays.fill(nanos, 0);
    Arrays.fill(rejected, 0);
    Arrays.fill(failed, 0);
    commandRate.reset();
    cycleRate.reset();
    traffic.reset();
    recent.onCountersReset();
    cycles = 0;
    cycleNanos = 0;
    expiryNanos = 0;
    errors.clear();
    if (histograms != null) {
      histograms.reset();
    }
    commands = 0;
    connections = 0;
    rejectedConnections = 0;
    errorReplies = 0;
    streamFailures = 0;
  }
}
