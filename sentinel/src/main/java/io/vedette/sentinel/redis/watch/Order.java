package io.vedette.sentinel.redis.watch;

import io.vedette.protocol.logging.LogLevel;
import io.vedette.protocol.topology.Endpoint;
import java.util.List;

/** What a sentinel wants done; to be carried out in order, each before the next begins. */
public sealed interface Order {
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
      implements Order {}

  record Disconnect(long link) implements Order {}

  /** Closes a connection that has gone silent; a new one follows. */
  record Renew(long link) implements Order {}

  /**
   * Sends a command.
   *
   * @param opening on which of the connections that followed each other there, from 1; nothing is
   *     sent if that one is no more
   */
  record Send(long link, int opening, List<String> words) implements Order {}

  /** Finds the address of a host, for {@link Watch#found}. */
  record LookUp(String host) implements Order {}

  /** Sets how much is logged, also in the file. */
  record Log(LogLevel level) implements Order {}

  /** Ends the process as a crash does. */
  record Crash(String point) implements Order {}

  /** Has the state on the disk, and tells {@link Watch#saved}. */
  record Save() implements Order {}

  /** Tells the subscribers of the API, and the log. */
  record Publish(String channel, String message, boolean isWarning) implements Order {}

  /** Runs a program of the operator's. */
  record Run(String program, List<String> arguments) implements Order {}
}
