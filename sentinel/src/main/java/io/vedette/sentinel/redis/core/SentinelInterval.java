package io.vedette.sentinel.redis.core;

import java.util.Arrays;
import java.util.Optional;

/**
 * The intervals and timeouts that SENTINEL DEBUG lists, in its order. Changes are not persisted.
 */
public enum SentinelInterval {
  INFO_PERIOD(2_000),
  PING_PERIOD(1_000),
  ASK_PERIOD(1_000),
  PUBLISH_PERIOD(2_000),
  DEFAULT_DOWN_AFTER(30_000),
  DEFAULT_FAILOVER_TIMEOUT(180_000),
  TILT_TRIGGER(2_000),
  TILT_PERIOD(5_000),

  /** How long a replica may take to follow the new master before the command is sent again. */
  SLAVE_RECONF_TIMEOUT(10_000),

  /** The minimum interval between reconnects of an unresponsive connection. */
  MIN_LINK_RECONNECT_PERIOD(15_000),

  /** The longest election, and how long a failover is left to another sentinel. */
  ELECTION_TIMEOUT(10_000),
  SCRIPT_MAX_RUNTIME(60_000),
  SCRIPT_RETRY_DELAY(30_000);

  final long standardMs;

  SentinelInterval(long standardMs) {
    this.standardMs = standardMs;
  }

  String text() {
    return name().replace('_', '-');
  }

  static Optional<SentinelInterval> named(String text) {
    return Arrays.stream(values()).filter(each -> each.text().equalsIgnoreCase(text)).findFirst();
  }
}
