package io.vedette.node.stats;

import io.vedette.protocol.command.CommandSpec;
import java.util.function.Supplier;

/**
 * Receives the statistics of subsystems under their INFO field names. Each output format has its
 * own implementation.
 */
public interface StatsSink {
  /** A whole number: a count, a size in bytes, or 1 for yes and 0 for no. */
  StatsSink count(String name, long value);

  /** A measure, which is shown with so many decimals. */
  StatsSink measure(String name, double value, int decimals);

  /** Anything that is no number. */
  StatsSink text(String name, String value);

  default StatsSink flag(String name, boolean value) {
    return count(name, value ? 1 : 0);
  }

  /** A number that INFO does not tell. */
  default StatsSink metricOnly(String name, double value) {
    return this;
  }

  /** A size in bytes, which people want to read in larger units as well. */
  default StatsSink size(String name, long bytes) {
    return count(name, bytes);
  }

  /** The statistics that follow belong together. */
  default void section(String title) {}

  default void command(CommandStats use) {
    text("cmdstat_" + use.spec().name(), use.toString());
  }

  /** How long a command took: in full, or by some percentiles that people asked for. */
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

  /** The last commands that took long, the latest first. INFO leaves them to SLOWLOG. */
  default void slow(Iterable<SlowCommand> latest) {}

  /** What clients did in the last minutes, which INFO does not tell. */
  default void recent(RecentStats use) {}

  /** The results of HOTKEYS, which INFO does not show. */
  default void hotKeys(Supplier<HotKeys> results) {}
}
