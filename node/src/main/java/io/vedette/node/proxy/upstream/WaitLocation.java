package io.vedette.node.proxy.upstream;

/** Where a command waits for keys: at one shard, or at several. */
public interface WaitLocation {
  /** The command is to wait no longer, unless it has ended. */
  void interruptWait(long id, boolean byError);

  /** The same of one whose client sends nothing more, when it is not known yet whether it waits. */
  void endWait(long id);

  /** Its client is gone. Lanes hear of that by {@link ShardState#forgetWaits}. */
  default void clientLeft() {}
}
