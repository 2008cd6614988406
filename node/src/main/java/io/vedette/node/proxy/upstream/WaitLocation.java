package io.vedette.node.proxy.upstream;

/** The place where a command is blocked, on one shard or on several. Used to unblock it. */
public interface WaitLocation {
  /** The command is to wait no longer, unless it has ended. */
  void interruptWait(long id, boolean byError);

  /** The same of one whose client sends nothing more, when it is not known yet whether it waits. */
  void endWait(long id);

  /**
   * Its client is gone. Upstream connections hear of that by {@link ShardState#cancelClientWaits}.
   */
  default void onClientDisconnected() {}
}
