package io.vedette.node.subsystem.replication;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Suppresses repeated log messages while a replica tries to reconnect. Each error is logged at most
 * once per {@link #AGAIN_MS}. Errors that differ only in numbers count as the same.
 */
final class LinkErrorLogFilter {
  static final long AGAIN_MS = 60_000;
  private static final int MAX_KINDS = 32;
  private static final Pattern NUMBER = Pattern.compile("[0-9]+");

  /** When each was told. */
  private final Map<String, Long> toldMs = new HashMap<>();

  /** Whether to tell this one; then it counts as told. */
  boolean isNews(String reason, long nowMs) {
    String kind = NUMBER.matcher(reason).replaceAll("0");
    Long told = toldMs.get(kind);
    if (told != null && nowMs - told < AGAIN_MS) {
      return false;
    }
    if (toldMs.size() >= MAX_KINDS) {
      toldMs.clear();
    }
    toldMs.put(kind, nowMs);
    return true;
  }

  /** A link stood, or another master is followed. */
  void forget() {
    toldMs.clear();
  }
}
