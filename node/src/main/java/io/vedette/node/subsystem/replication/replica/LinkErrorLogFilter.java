package io.vedette.node.subsystem.replication.replica;

import io.vedette.runtime.process.LogRateLimiter;
import java.util.regex.Pattern;

/**
 * Suppresses repeated log messages while a replica tries to reconnect. Each error is logged at most
 * once per {@link #LOG_INTERVAL_MS}. Errors that differ only in numbers count as the same.
 */
final class LinkErrorLogFilter {
  static final long LOG_INTERVAL_MS = LogRateLimiter.WINDOW_MS;
  private static final Pattern NUMBER = Pattern.compile("[0-9]+");

  private final LogRateLimiter logLimiter = LogRateLimiter.oncePerMinute();

  /** Returns whether to log this error, and if so records it as logged. */
  boolean tryRecordError(String reason, long nowMs) {
    String kind = NUMBER.matcher(reason).replaceAll("0");
    return logLimiter.filter(kind, reason, nowMs).isPresent();
  }

  /** Resets the filter after a successful connection or a change of master. */
  void forget() {
    logLimiter.reset();
  }
}
