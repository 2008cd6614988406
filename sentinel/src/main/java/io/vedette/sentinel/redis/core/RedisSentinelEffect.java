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
   * Opens a connection, and again whenever it is lost, until {@link Disconnect}.
   *
   * @param user to log in as; empty for the user {@code default}
   * @param password empty for none
   * @param auth what the server calls {@code AUTH}
   * @param subscribe what it calls {@code SUBSCRIBE}; null if there are no hellos to be heard
   */
  record Connect(
      long link, Endpoint endpoint, String user, String password, String auth, String subscribe)
      implements RedisSentinelEffect {}

  record Disconnect(long link) implements RedisSentinelEffect {}

  /** Closes a connection that has gone silent; a new one follows. */
  record Renew(long link) implements RedisSentinelEffect {}

  /**
   * Sends a command.
   *
   * @param opening on which of the connections that followed each other there, from 1; nothing is
   *     sent if that one is no more
   */
  record Send(long link, int opening, List<String> words) implements RedisSentinelEffect {}

  /** Finds the address of a host, for {@link RedisSentinelCore#onResolved}. */
  record LookUp(String host) implements RedisSentinelEffect {}

  /** Sets how much is logged, also in the file. */
  record Log(LogLevel level) implements RedisSentinelEffect {}

  /** Ends the process as a crash does. */
  record Crash(String point) implements RedisSentinelEffect {}

  /** Has the state on the disk, and tells {@link RedisSentinelCore#onSaved}. */
  record Save() implements RedisSentinelEffect {}

  /** Tells the subscribers of the API, and the log. */
  record Publish(String channel, String message, boolean isWarning)
      implements RedisSentinelEffect {}

  /** Runs a program of the operator's. */
  record Run(String program, List<String> arguments) implements RedisSentinelEffect {}
}
