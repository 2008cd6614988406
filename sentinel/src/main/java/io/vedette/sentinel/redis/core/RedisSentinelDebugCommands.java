package io.vedette.sentinel.redis.core;

import io.vedette.protocol.resp.ReplyBuffer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Implements the testing commands SENTINEL DEBUG and SENTINEL SIMULATE-FAILURE. */
final class RedisSentinelDebugCommands {
  private final SentinelContext context;

  RedisSentinelDebugCommands(SentinelContext context) {
    this.context = context;
  }

  /** Lists the intervals, or changes the named ones atomically. */
  void debug(List<String> words, ReplyBuffer out) {
    if (words.isEmpty()) {
      out.map(SentinelInterval.values().length);
      for (SentinelInterval period : SentinelInterval.values()) {
        out.bulk(period.text());
        out.bulkLong(context.ms(period));
      }
      return;
    }
    Map<SentinelInterval, Long> wanted = new EnumMap<>(SentinelInterval.class);
    for (int i = 0; i < words.size(); i += 2) {
      String option = "SENTINEL DEBUG '" + words.get(i) + "'";
      Optional<SentinelInterval> period = SentinelInterval.named(words.get(i));
      if (period.isEmpty() || i + 1 == words.size()) {
        out.error("ERR Unknown option or number of arguments for " + option);
        return;
      }
      try {
        wanted.put(period.get(), MasterSettings.number(words.get(i + 1), 1));
      } catch (IllegalArgumentException e) {
        out.error("ERR Invalid argument '" + words.get(i + 1) + "' for " + option);
        return;
      }
    }
    context.periodsMs.putAll(wanted);
    out.ok();
  }

  /** Handles SENTINEL SIMULATE-FAILURE. Each call replaces the previous crash points. */
  void simulateFailure(List<String> words, ReplyBuffer out) {
    context.crashPoints.clear();
    if (words.stream().anyMatch("help"::equalsIgnoreCase)) {
      out.array(CrashPoint.values().length);
      for (CrashPoint point : CrashPoint.values()) {
        out.bulk(point.text);
      }
    } else if (words.stream().map(CrashPoint::named).anyMatch(Optional::isEmpty)) {
      out.error("ERR Unknown failure simulation specified");
    } else {
      words.forEach(word -> CrashPoint.named(word).ifPresent(context.crashPoints::add));
      out.ok();
    }
  }
}
