package io.vedette.node.engine;

import io.vedette.control.message.Incident;

/**
 * Lets a shard copy report to its process that it is serving, has retired or has failed.
 * Thread-safe.
 */
public interface CopyHost {
  /** Called when the copy has loaded its files and starts serving. */
  void onServing();

  /**
   * The copy has handled {@link io.vedette.node.engine.runtime.ShardMessage.Retire}, so its port
   * may close.
   */
  void onRetired();

  /** Reports a fatal error with a message for the operator. */
  void fail(String reason);

  /** Reports an unexpected exception or an out-of-memory error. */
  void fail(Throwable cause);

  /** Passes an incident on to the sentinels, if there are any. */
  default void onIncident(Incident incident) {}
}
