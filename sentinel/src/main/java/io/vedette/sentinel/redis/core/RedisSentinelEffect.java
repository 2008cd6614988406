package io.vedette.sentinel.redis.core;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.logging.LogLevel;
import java.util.List;

/**
 * An action requested by {@link RedisSentinelCore}. Effects must be executed in order, each one
 * before the next starts.
 */
public sealed interface RedisSentinelEffect {
  /**
   * Opens a connection that reconnects until {@link Disconnect}.
   *
   * @param user the ACL user; empty for {@code default}
   * @param password empty for none
   * @param auth the possibly renamed {@code AUTH} command
   * @param subscribe the possibly renamed {@code SUBSCRIBE} command; null for no hello subscription
   */
  record Connect(
      long link, Endpoint endpoint, String user, String password, String auth, String subscribe)
      implements RedisSentinelEffect {}

  record Disconnect(long link) implements RedisSentinelEffect {}

  /** Closes an unresponsive connection and reconnects. */
  record Renew(long link) implements RedisSentinelEffect {}

  /**
   * Sends a command.
   *
   * @param opening the link's connection number, starting at 1; the command is dropped if that
   *     connection has closed
   */
  record Send(long link, int opening, List<String> words) implements RedisSentinelEffect {}

  /** Finds the address of a host, for {@link RedisSentinelCore#onResolved}. */
  record LookUp(String host) implements RedisSentinelEffect {}

  /** Sets the log level, and records it in the configuration file. */
  record Log(LogLevel level) implements RedisSentinelEffect {}

  /** Exits immediately to simulate a crash. */
  record Crash(String point) implements RedisSentinelEffect {}

  /** Persists the state and then calls {@link RedisSentinelCore#onSaved}. */
  record Save() implements RedisSentinelEffect {}

  /** Publishes an event to subscribers and logs it. */
  record Publish(String channel, String message, boolean isWarning)
      implements RedisSentinelEffect {}

  /** Runs a notification or reconfiguration script. */
  record Run(String program, List<String> arguments) implements RedisSentinelEffect {}
}
