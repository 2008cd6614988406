package io.vedette.node.proxy.client;

import io.vedette.node.proxy.lane.PendingCommand;
import io.vedette.node.proxy.lane.UpstreamConnection;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProxyCommands;

/** Where commands go that wait at a shard which does not have their keys, or not all. Pure. */
final class MisroutedCommandRouter {
  private final ProxyCore core;

  MisroutedCommandRouter(ProxyCore core) {
    this.core = core;
  }

  boolean isAtHome(UpstreamConnection lane, CommandBatch request) {
    int home = core.homes().shardOf(request);
    int index = home == SlotRouting.ANY_SHARD ? lane.shard().index() : home;
    return index >= 0 && index < core.shards().size() && core.shard(index) == lane.shard();
  }

  void sendHome(UpstreamConnection lane, PendingCommand stray) {
    ShardResolver homes = core.homes();
    if (stray.lacked != null) {
      Runnable behind = stray.behind;
      if (!homes.spread(stray, stray.wholeCommands(), lane)) {
        fail(lane, stray, "ERR " + ProxyCommands.FOREIGN_KEY);
        behind.run();
      }
      return;
    }
    CommandBatch request = stray.commands();
    int home = homes.shardOf(request);
    if (home >= 0 && homes.isMessage(request)) {
      core.publishOrder().onceHeard(home, () -> sendMessage(lane, stray, home));
    } else if (home >= 0) {
      pass(lane, stray, home);
    } else if (home == SlotRouting.ANY_SHARD) {
      fail(lane, stray, KnownShards.farewell(lane.shard()));
    } else if (!homes.spread(stray, stray.wholeCommands(), lane)) {
      fail(lane, stray, CommandErrors.CROSS_SLOT);
    }
  }

  /** Its subscribers were awaited at that shard; meanwhile it may have moved once more. */
  private void sendMessage(UpstreamConnection lane, PendingCommand stray, int home) {
    if (core.homes().shardOf(stray.commands()) == home) {
      pass(lane, stray, home);
    } else {
      sendHome(lane, stray);
    }
  }

  private void pass(UpstreamConnection lane, PendingCommand stray, int home) {
    lane.transfer(stray, core.shard(home).lane(lane.protocol(), lane.policy()));
  }

  private void fail(UpstreamConnection lane, PendingCommand stray, String error) {
    lane.release(stray);
    core.fail(stray, error);
  }
}
