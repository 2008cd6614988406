package io.vedette.node.subsystem.replication.replica;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Suppresses repeated log messages while a replica tries to reconnect. Each error is logged at most
 * once per {@link #LOG_INTERVAL_MS}. Errors that differ only in numbers count as the same.
 */
final class LinkErrorLogFilter {
  static final long LOG_INTERVAL_MS = 60_000;
  private static final int MAX_KINDS = 32;
  private static final Pattern NUMBER = Pattern.compile("[0-9]+");

  /** When each error was last logged. */
  private final Map<String, Long> loggedAtMs = new HashMap<>();

  /** Returns whether to log this error, and if so records it as logged. */
  boolean tryRecordError(String reason, long nowMs) {
    String kind = NUMBER.matcher(reason).replaceAll("0");
    Long lastLoggedMs = loggedAtMs.get(kind);
    if (lastLoggedMs != null && nowMs - lastLoggedMs < LOG_INTERVAL_MS) {
      return false;
    }
    if (loggedAtMs.size() >= MAX_KINDS) {
      loggedAtMs.clear();
    }
    loggedAtMs.put(kind, nowMs);
    return true;
  }

  /** Resets the filter after a successful connection or a change of master. */
  void forget() {
    loggedAtMs.clear();
  }
}
