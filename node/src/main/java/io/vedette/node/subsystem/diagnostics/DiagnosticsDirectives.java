package io.vedette.node.subsystem.diagnostics;

import io.vedette.runtime.config.Directive;
import io.vedette.runtime.config.DirectiveType;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.store.event.EventSelection;
import java.util.ArrayList;
import java.util.List;

/** Directives for SLOWLOG, LATENCY and keyspace notifications, with Redis's names and defaults. */
public final class DiagnosticsDirectives {
  public static final Directive<Long> SLOWLOG_LOG_SLOWER_THAN =
      Directive.of("slowlog-log-slower-than", new Micros(), 10_000L);
  public static final Directive<Integer> SLOWLOG_MAX_LEN =
      Directive.integer("slowlog-max-len", 128, 0, Integer.MAX_VALUE);
  static final Directive<Integer> SLOWLOG_ENTRY_MAX_ARGC =
      Directive.integer("slowlog-entry-max-argc", 32, 2, Integer.MAX_VALUE);
  static final Directive<Integer> SLOWLOG_ENTRY_MAX_STRING_LEN =
      Directive.integer("slowlog-entry-max-string-len", 128, 1, Integer.MAX_VALUE);
  static final Directive<Long> REQUEST_LARGER_THAN =
      Directive.number("commandlog-request-larger-than", 1 << 20, -1, Long.MAX_VALUE)
          .lenientInFiles();
  static final Directive<Long> REPLY_LARGER_THAN =
      Directive.number("commandlog-reply-larger-than", 1 << 20, -1, Long.MAX_VALUE)
          .lenientInFiles();
  static final Directive<Integer> LARGE_REQUEST_MAX_LEN =
      Directive.integer("commandlog-large-request-max-len", 128, 0, Integer.MAX_VALUE)
          .lenientInFiles();
  static final Directive<Integer> LARGE_REPLY_MAX_LEN =
      Directive.integer("commandlog-large-reply-max-len", 128, 0, Integer.MAX_VALUE)
          .lenientInFiles();
  public static final Directive<Integer> LATENCY_MONITOR_THRESHOLD =
      Directive.integer("latency-monitor-threshold", 0, 0, Integer.MAX_VALUE);
  public static final Directive<Boolean> LATENCY_TRACKING =
      Directive.yesNo("latency-tracking", true);
  public static final Directive<List<Double>> INFO_PERCENTILES =
      Directive.of(
          "latency-tracking-info-percentiles", new Percentiles(), List.of(50.0, 99.0, 99.9));

  public static final Directive<EventSelection> NOTIFY_KEYSPACE_EVENTS =
      Directive.of("notify-keyspace-events", new EventSelectionType(), EventSelection.NOTHING);

  private DiagnosticsDirectives() {}

  public static List<Directive<?>> all() {
    return List.of(
        SLOWLOG_LOG_SLOWER_THAN,
        SLOWLOG_MAX_LEN,
        SLOWLOG_ENTRY_MAX_ARGC,
        SLOWLOG_ENTRY_MAX_STRING_LEN,
        REQUEST_LARGER_THAN,
        REPLY_LARGER_THAN,
        LARGE_REQUEST_MAX_LEN,
        LARGE_REPLY_MAX_LEN,
        LATENCY_MONITOR_THRESHOLD,
        LATENCY_TRACKING,
        INFO_PERCENTILES,
        NOTIFY_KEYSPACE_EVENTS);
  }

  /** Parses a number of microseconds, where -1 means never. */
  private static final class Micros implements DirectiveType<Long> {
    @Override
    public Long parse(List<String> arguments, Long current) throws InvalidValueException {
      try {
        long micros = Long.parseLong(arguments.getFirst());
        if (micros >= -1) {
          return micros;
        }
      } catch (NumberFormatException e) {
        throw new InvalidValueException("argument couldn't be parsed into an integer");
      }
      throw new InvalidValueException(
          "argument must be between -1 and " + Long.MAX_VALUE + " inclusive");
    }

    @Override
    public List<String> format(Long value) {
      return List.of(Long.toString(value));
    }
  }

  /** Parses a list of percentiles from 0 to 100. */
  private static final class Percentiles implements DirectiveType<List<Double>> {
    @Override
    public List<Double> parse(List<String> arguments, List<Double> current)
        throws InvalidValueException {
      List<Double> percentiles = new ArrayList<>();
      for (String argument : arguments) {
        for (String word : argument.isEmpty() ? new String[0] : argument.split(" ")) {
          percentiles.add(percentile(word));
        }
      }
      return List.copyOf(percentiles);
    }

    private static double percentile(String word) throws InvalidValueException {
      try {
        double percent = Double.parseDouble(word);
        if (percent >= 0 && percent <= 100) {
          return percent;
        }
      } catch (NumberFormatException e) {
        throw new InvalidValueException("Invalid latency-tracking-info-percentiles parameters");
      }
      throw new InvalidValueException(
          "latency-tracking-info-percentiles parameters should sit between [0.0,100.0]");
    }

    @Override
    public List<String> format(List<Double> value) {
      return value.isEmpty()
          ? List.of("")
          : value.stream()
              .map(p -> p == Math.rint(p) ? Long.toString(p.longValue()) : Double.toString(p))
              .toList();
    }

    @Override
    public boolean allowsMultipleArguments() {
      return true;
    }

    @Override
    public boolean allowsNoArguments() {
      return true;
    }
  }
}
