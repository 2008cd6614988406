package io.vedette.node.subsystem.shutdown;

import java.util.Optional;

/**
 * Coordinates the shutdown of all shard copies of a process by sending them {@link
 * ShutdownMessage}s. Thread-safe.
 */
public interface ShutdownCoordinator {
  /** Starts a shutdown unless one is in progress, and returns the number of the attempt. */
  int request(ShutdownRequest request);

  /** Cancels the shutdown in progress. Returns false if there is none, or if it is too late. */
  boolean abort();

  /**
   * Receives a copy's reply to {@link ShutdownMessage.Prepare}.
   *
   * @param failure why the copy cannot stop; empty if it is ready
   */
  void onPrepared(int attempt, Optional<String> failure);
}
