package io.vedette.node.proxy.upstream.queue;

/** The place where a command is blocked, on one shard or on several. Used to unblock it. */
public interface WaitLocation {
  /** Unblocks a command, unless it has already finished. */
  void interruptWait(long id, boolean byError);

  /** Cancels a command that may not have blocked yet, because its client's input has ended. */
  void endWait(long id);

  /**
   * Called when the client disconnects. Upstream connections use {@code
   * ShardState.cancelClientWaits} instead.
   */
  default void onClientDisconnected() {}
}
