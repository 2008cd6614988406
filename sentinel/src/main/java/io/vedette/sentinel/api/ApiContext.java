package io.vedette.sentinel.api;

import java.util.function.LongSupplier;

/**
 * State shared by all commands of one sentinel port. Confined to the port's event loop.
 *
 * @param control null if a {@link RedisSentinelBackend} serves the port
 * @param clockMs monotonic clock in milliseconds
 * @param unixClockMs Unix time in milliseconds
 */
record ApiContext(
    ApiIdentity identity,
    SentinelControl control,
    SentinelUsers users,
    Subscribers clients,
    LongSupplier clockMs,
    LongSupplier unixClockMs,
    long startedMs,
    Traffic traffic) {

  /** Disconnects the clients that have lost access through an ACL change. */
  void closeForbidden() {
    clients.all().stream()
        .filter(client -> client.isForbidden() && !client.closing)
        .forEach(client -> client.wire.closeAfterFlush());
  }

  /** Counters for INFO. */
  static final class Traffic {
    long commands;
    long inputBytes;
    long outputBytes;
    long rejectedConnections;
  }
}
