package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.PendingCommand;
import io.vedette.node.proxy.upstream.UpstreamConnection;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProxyCommands;

/**
 * Chooses the new destination of a command that is queued for a shard that does not own all of its
 * keys. Does no I/O.
 */
final class MisroutedCommandRouter {
  private final ProxyCore core;

  MisroutedCommandRouter(ProxyCore core) {
    this.core = core;
  }

  boolean isAtHome(UpstreamConnection upstream, CommandBatch request) {
    int home = core.shardResolver().shardOf(request);
    int index = home == SlotRouting.ANY_SHARD ? upstream.shard().index() : home;
    return index >= 0 && index < core.shards().size() && core.shard(index) == upstream.shard();
  }

  void sendHome(UpstreamConnection upstream, PendingCommand stray) {
    ShardResolver shardResolver = core.shardResolver();
    if (stray.lacked != null) {
      Runnable behind = stray.behind;
      if (!shardResolver.spread(stray, stray.wholeCommands(), upstream)) {
        fail(upstream, stray, "ERR " + ProxyCommands.FOREIGN_KEY);
        behind.run();
      }
      return;
    }
    CommandBatch request = stray.commands();
    int home = shardResolver.shardOf(request);
    if (home >= 0 && shardResolver.isMessage(request)) {
      core.publishOrder().onceHeard(home, () -> sendMessage(upstream, stray, home));
    } else if (home >= 0) {
      pass(upstream, stray, home);
    } else if (home == SlotRouting.ANY_SHARD) {
      fail(upstream, stray, KnownShards.handoff(upstream.shard()));
    } else if (!shardResolver.spread(stray, stray.wholeCommands(), upstream)) {
      fail(upstream, stray, CommandErrors.CROSS_SLOT);
    }
  }

  /** Its subscribers were awaited at that shard; meanwhile it may have moved once more. */
  private void sendMessage(UpstreamConnection upstream, PendingCommand stray, int home) {
    if (core.shardResolver().shardOf(stray.commands()) == home) {
      pass(upstream, stray, home);
    } else {
      sendHome(upstream, stray);
    }
  }

  private void pass(UpstreamConnection upstream, PendingCommand stray, int home) {
    upstream.transfer(stray, core.shard(home).upstream(upstream.protocol(), upstream.policy()));
  }

  private void fail(UpstreamConnection upstream, PendingCommand stray, String error) {
    upstream.release(stray);
    core.fail(stray, error);
  }
}
