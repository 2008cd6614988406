package io.vedette.node.proxy.routing;

import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.client.SlotRouting;
import io.vedette.node.proxy.replica.SessionReads.Access;
import io.vedette.node.proxy.replica.ShardReads;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ReplyBuffer;
import java.util.Set;

/**
 * Decides which commands a replica may serve, for clients whose {@code read-from} is not {@code
 * master}. There is one instance per event loop.
 */
final class ReplicaReadRouter {
  /**
   * Reads that must go to the master: their cursors or results are specific to one copy, or they
   * record an access for eviction.
   */
  private static final Set<String> MASTER_ONLY =
      Set.of("hscan", "sscan", "zscan", "touch", "object", "memory");

  private final ProxyCore core;

  /** Whether a replica may serve each command, indexed by command ID. */
  private final boolean[] isPlainRead;

  ReplicaReadRouter(ProxyCore core, CommandTable table, RouteTable routes) {
    this.core = core;

    this.isPlainRead = new boolean[table.size()];
    for (int id = 0; id < isPlainRead.length; id++) {
      CommandSpec spec = table.byId(id);
      isPlainRead[id] =
          (routes.of(spec) == Route.ONE_SHARD || routes.of(spec) == Route.MANY_KEYS)
              && spec.has(CommandFlag.READONLY)
              && !spec.mayReplicate()
              && !spec.runsScript()
              && !MASTER_ONLY.contains((spec.container() == null ? spec : spec.container()).name());
    }
  }

  /** Admits a command, or returns false if it must wait for the replies to all earlier ones. */
  boolean tryBegin(
      ProxySession session, CommandBatch batch, int command, CommandSpec spec, Route route) {
    if (route == Route.LOCAL
        || route == Route.ALWAYS_LOCAL
        || route == Route.SUBSCRIBE
        || route == Route.WAIT) {
      return true;
    }
    if (!session.transaction.isIdle() || session.info().isTracking()) {
      return session.reads().tryBegin(Access.UNTRACKED, null);
    }
    if (isPlainRead[spec.id()]
        && batch.largeArgument(command) <= 0
        && !core.trackers().broadcastPrefixes().covers(batch, command)
        && core.routing().shards() > 0) {
      int shard = CommandShard.of(core.routing(), batch, command, spec);
      if (shard != SlotRouting.CROSS) {
        return session.reads().tryBegin(Access.REPLICA, core.shard(shard));
      }
      if (route == Route.MANY_KEYS) {
        return session.reads().tryBegin(Access.REPLICA, null);
      }
    }
    return session.reads().tryBegin(Access.MASTER, null);
  }

  /** Sends an admitted single-shard command to a replica; returns false if it needs the master. */
  boolean trySend(ProxySession session, CommandBatch batch, int command, int shard) {
    ShardReads replica = session.reads().select(core.shard(shard));
    if (replica != null) {
      ReplyBuffer request = core.request(batch, command);
      replica.add(session.begin(Kind.READ, request.size()), request.bytes(), 0, request.size());
    }
    return replica != null;
  }
}
