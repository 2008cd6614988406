package io.vedette.sentinel.redis.core;

import java.util.Arrays;
import java.util.Optional;

/** The points in a failover at which SENTINEL SIMULATE-FAILURE can make the process exit. */
enum CrashPoint {
  AFTER_ELECTION("crash-after-election"),
  AFTER_PROMOTION("crash-after-promotion");

  final String text;

  CrashPoint(String text) {
    this.text = text;
  }

  static Optional<CrashPoint> named(String text) {
    return Arrays.stream(values()).filter(each -> each.text.equalsIgnoreCase(text)).findFirst();
  }
}
