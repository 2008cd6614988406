package io.vedette.node.subsystem.diagnostics;

import io.vedette.store.client.SlowLogRules;
import java.util.List;

/** The current SLOWLOG and LATENCY settings. Confined to the shard's thread. */
public final class DiagnosticsSettings {
  /** {@code slowlog-log-slower-than}, microseconds; 0: everything, negative: nothing. */
  public long slowerThanMicros;

  /** {@code slowlog-max-len}. */
  public int slowLogEntries;

  /** {@code commandlog-request-larger-than}; {@link Long#MAX_VALUE}: nothing is logged. */
  long largeRequestBytes;

  /** {@code commandlog-reply-larger-than}; {@link Long#MAX_VALUE}: nothing is logged. */
  long largeReplyBytes;

  /** {@code commandlog-large-request-max-len}. */
  int largeRequestEntries;

  /** {@code commandlog-large-reply-max-len}. */
  int largeReplyEntries;

  /** {@code slowlog-entry-max-argc}; the last argument that is kept counts the omitted ones. */
  public int slowLogArguments;

  /** {@code slowlog-entry-max-string-len}. */
  public int slowLogArgumentBytes;

  /** {@code latency-monitor-threshold}, milliseconds; 0: nothing is monitored. */
  public long latencyThresholdMs;

  /** {@code latency-tracking}: whether the times of commands are counted. */
  public boolean tracksLatency;

  /** {@code latency-tracking-info-percentiles}. */
  public List<Double> percentiles;

  boolean isSlow(long micros) {
    return slowerThanMicros >= 0 && micros >= slowerThanMicros;
  }

  SlowLogRules rules() {
    long thresholdMicros =
        Math.min(
            slowerThanMicros < 0 ? Long.MAX_VALUE : slowerThanMicros,
            latencyThresholdMs == 0 ? Long.MAX_VALUE : latencyThresholdMs * 1000);
    return new SlowLogRules(thresholdMicros, slowLogArguments, slowLogArgumentBytes);
  }
}
