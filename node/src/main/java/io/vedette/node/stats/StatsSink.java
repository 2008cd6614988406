package io.vedette.node.stats;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.stats.LatencyHistograms;
import java.util.function.Supplier;

/**
 * Receives the statistics of subsystems under their INFO field names. Each output format has its
 * own implementation.
 */
public interface StatsSink {
  /** A whole number: a count, a size in bytes, or 1 for yes and 0 for no. */
  StatsSink count(String name, long value);

  /** Reports a fractional value with the given number of decimals. */
  StatsSink measure(String name, double value, int decimals);

  /** Reports a non-numeric value. */
  StatsSink text(String name, String value);

  default StatsSink flag(String name, boolean value) {
    return count(name, value ? 1 : 0);
  }

  /** Reports a metric that INFO does not show. */
  default StatsSink metricOnly(String name, double value) {
    return this;
  }

  /** Reports a size in bytes, which may also be shown in human-readable units. */
  default StatsSink size(String name, long bytes) {
    return count(name, bytes);
  }

  default void section(String title) {}

  default void command(CommandStats use) {
    text("cmdstat_" + use.spec().name(), use.toString());
  }

  /** Reports a command's latency, as a histogram or as the configured percentiles. */
  default void latency(CommandSpec spec, LatencyHistograms times, Supplier<String> percentiles) {
    text("latency_percentiles_usec_" + spec.name(), percentiles.get());
  }

  default void error(String code, long count) {
    text("errorstat_" + code, "count=" + count);
  }

  default void database(KeyCount keys) {
    text("db" + keys.database(), keys.toString());
  }

  default void replica(int index, ReplicaPosition position) {
    text("slave" + index, position.toString());
  }

  /** Reports the recent slow commands, newest first. INFO does not show them. */
  default void slow(Iterable<SlowCommand> latest) {}

  /** Reports the traffic of the last hour, which INFO does not show. */
  default void recent(RecentStats use) {}

  /** The results of HOTKEYS, which INFO does not show. */
  default void hotKeys(Supplier<HotKeys> results) {}
}
