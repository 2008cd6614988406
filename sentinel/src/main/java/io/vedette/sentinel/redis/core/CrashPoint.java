package io.vedette.sentinel.redis.core;

import java.util.Arrays;
import java.util.Optional;

/** Where in a failover SENTINEL SIMULATE-FAILURE can have the process end. */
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
