package io.vedette.node.subsystem.diagnostics;

import io.vedette.store.client.SlowLogRules;
import java.util.List;

/**
 * The current SLOWLOG and LATENCY settings, with Redis's defaults. Confined to the shard's thread.
 */
public final class DiagnosticsSettings {
  /** {@code slowlog-log-slower-than}, microseconds; 0: everything, negative: nothing. */
  public long slowerThanMicros = 10_000;

  /** {@code slowlog-max-len}. */
  public int slowLogEntries = 128;

  /** {@code commandlog-request-larger-than}; {@link Long#MAX_VALUE}: nothing is logged. */
  long largeRequestBytes = 1 << 20;

  /** {@code commandlog-reply-larger-than}; {@link Long#MAX_VALUE}: nothing is logged. */
  long largeReplyBytes = 1 << 20;

  /** {@code commandlog-large-request-max-len}. */
  int largeRequestEntries = 128;

  /** {@code commandlog-large-reply-max-len}. */
  int largeReplyEntries = 128;

  /** {@code slowlog-entry-max-argc}; the last argument that is kept counts the omitted ones. */
  public int slowLogArguments = 32;

  /** {@code slowlog-entry-max-string-len}. */
  public int slowLogArgumentBytes = 128;

  /** {@code latency-monitor-threshold}, milliseconds; 0: nothing is monitored. */
  public long latencyThresholdMs;

  /** {@code latency-tracking}: whether the times of commands are counted. */
  public boolean tracksLatency = true;

  /** {@code latency-tracking-info-percentiles}. */
  public List<Double> percentiles = List.of(50.0, 99.0, 99.9);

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
