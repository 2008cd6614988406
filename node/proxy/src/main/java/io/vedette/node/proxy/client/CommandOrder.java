package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.queue.PendingCommand;

/**
 * Decides whether a client's next command may start while earlier ones are unanswered. One shard
 * keeps the order of its commands. Between shards, two rules apply:
 *
 * <ul>
 *   <li>An unproven script may use any key. It waits for earlier commands, and later ones wait for
 *       it.
 *   <li>A message waits for writes, which its subscribers may read.
 * </ul>
 */
public final class CommandOrder {
  private static final int NONE = SlotRouting.ANY_SHARD;

  private final ReplyOrder replies;

  /** The shard of the unproven scripts since all commands were last answered. */
  private int scriptShard = NONE;

  /** The shard of the writes and messages since then; {@link SlotRouting#CROSS} for several. */
  private int writeShard = NONE;

  private boolean writesKeys;

  CommandOrder(ReplyOrder replies) {
    this.replies = replies;
  }

  public boolean awaitsScript() {
    return scriptShard != NONE;
  }

  public boolean maySendTo(int shard) {
    return scriptShard == NONE || scriptShard == shard;
  }

  public boolean mayStartUnprovenScript(int shard, SlotRouting routing) {
    return replies.isEmpty() || scriptShard == shard || routing.shards() == 1;
  }

  public boolean mayPublishOn(int shard) {
    return writeShard == NONE || writeShard == shard;
  }

  /** Records a write that has just started on a shard, or on {@link SlotRouting#CROSS}. */
  public void onWrite(int shard) {
    // A command that has failed at once leaves nothing to wait for.
    if (!replies.isEmpty()) {
      writeShard = mayPublishOn(shard) ? shard : SlotRouting.CROSS;
      writesKeys = true;
    }
  }

  public void onMessage(int shard) {
    if (replies.last() instanceof PendingCommand message) {
      writeShard = shard;
      message.isBarrier |= writesKeys;
    }
  }

  public void onUnprovenScript(int shard) {
    if (replies.last() instanceof PendingCommand script) {
      scriptShard = shard;
      script.isBarrier = true;
    }
  }

  void onAllAnswered() {
    scriptShard = NONE;
    writeShard = NONE;
    writesKeys = false;
  }
}
