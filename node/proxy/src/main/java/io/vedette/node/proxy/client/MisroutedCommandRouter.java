package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.UpstreamConnection;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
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

  boolean isRoutedCorrectly(UpstreamConnection upstream, CommandBatch request) {
    int home = core.shardResolver().shardOf(request);
    int index = home == SlotRouting.ANY_SHARD ? upstream.shard().index() : home;
    return index >= 0 && index < core.shards().size() && core.shard(index) == upstream.shard();
  }

  void reroute(UpstreamConnection upstream, PendingCommand misrouted) {
    ShardResolver shardResolver = core.shardResolver();
    if (misrouted.behind != null) {
      Runnable behind = misrouted.behind;
      String error =
          misrouted.missingKeys == null
              ? CommandErrors.CROSS_SLOT
              : "ERR " + ProxyCommands.FOREIGN_KEY;
      if (!shardResolver.splitByShard(misrouted, misrouted.wholeCommands(), upstream)) {
        fail(upstream, misrouted, error);
        behind.run();
      }
      return;
    }
    CommandBatch request = misrouted.commands();
    int home = shardResolver.shardOf(request);
    if (home >= 0 && shardResolver.isMessage(request)) {
      core.publishOrder()
          .afterSubscriptionsConfirmed(home, () -> sendMessage(upstream, misrouted, home));
    } else if (home >= 0) {
      pass(upstream, misrouted, home);
    } else if (home == SlotRouting.ANY_SHARD) {
      fail(upstream, misrouted, KnownShards.shardRemovedError(upstream.shard()));
    } else if (!shardResolver.splitByShard(misrouted, misrouted.wholeCommands(), upstream)) {
      fail(upstream, misrouted, CommandErrors.CROSS_SLOT);
    }
  }

  /**
   * Forwards a PUBLISH after checking its shard again, because the slot may have moved while the
   * command waited for subscriptions.
   */
  private void sendMessage(UpstreamConnection upstream, PendingCommand misrouted, int home) {
    if (core.shardResolver().shardOf(misrouted.commands()) == home) {
      pass(upstream, misrouted, home);
    } else {
      reroute(upstream, misrouted);
    }
  }

  private void pass(UpstreamConnection upstream, PendingCommand misrouted, int home) {
    upstream.transfer(misrouted, core.shard(home).upstream(upstream.protocol(), upstream.policy()));
  }

  private void fail(UpstreamConnection upstream, PendingCommand misrouted, String error) {
    upstream.release(misrouted);
    core.fail(misrouted, error);
  }
}
