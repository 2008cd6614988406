package io.vedette.node.proxy.routing;

import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.client.SlotRouting;
import io.vedette.protocol.command.CommandCategory;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;

/**
 * Decides which commands may start while their queue has to check the order, and which may join a
 * client's open group of cross-shard commands. All others wait for the earlier replies.
 */
final class PipelineRules {
  /** A longer run of single-shard commands is cheaper outside a transaction. */
  private static final int MAX_PLAIN_RUN = 16;

  private final ProxyCore core;
  private final CommandTable table;
  private final RouteTable routes;

  PipelineRules(ProxyCore core, CommandTable table, RouteTable routes) {
    this.core = core;
    this.table = table;
    this.routes = routes;
  }

  /**
   * A command that is more than a request to masters could overtake those that the queue orders.
   */
  boolean mayFollowIrregular(
      ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    // A command inside MULTI has no effect yet, and EXEC is a request or waits by itself.
    if (!session.hasUnanswered() || session.transaction.isOpen()) {
      return true;
    }
    return switch (routes.of(spec)) {
      case LOCAL, ALWAYS_LOCAL -> !session.queue().hasHeld() || spec.name().equals("ping");
      case TRANSACTION -> spec.name().equals("multi");
      case ONE_SHARD, MANY_KEYS, PUBLISH ->
          session.reads() == null || isOnSameConnection(session, batch, command, spec);
      case BLOCKING -> isOnSameConnection(session, batch, command, spec);
      default -> core.routing().shards() == 1 && session.isOnlyUsing(0);
    };
  }

  private boolean isOnSameConnection(
      ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    return session.isOnlyUsing(CommandShard.of(core.routing(), batch, command, spec));
  }

  /**
   * Whether a plain command has the same effect in a group. A group serves blocked clients only at
   * its end, and is not retried after a failover if it publishes.
   */
  static boolean behavesAlikeInGroup(ProxySession session, CommandSpec spec) {
    return !mayUnblock(spec) && !spec.has(CommandFlag.PUBLISHES) && session.preface() == null;
  }

  static boolean mayUnblock(CommandSpec spec) {
    return spec.isWrite()
        && (spec.has(CommandCategory.LIST)
            || spec.has(CommandCategory.SORTEDSET)
            || spec.has(CommandCategory.STREAM));
  }

  /**
   * Whether another transaction or script follows soon, and the pipeline changes its shard. Each
   * one that publishes waits for the previous writes on other shards, so such a pipeline is faster
   * as one cross-shard transaction. On a single shard, no command waits.
   *
   * @param shard the shard of the keys so far, or {@link SlotRouting#ANY_SHARD}
   */
  static boolean startsCrossShardRun(ProxyCore core, CommandBatch batch, int command, int shard) {
    int firstShard = shard;
    boolean hasTransaction = false;
    boolean changesShard = false;
    int last = Math.min(batch.size() - 1, command + MAX_PLAIN_RUN);
    for (int i = command + 1; i <= last && !(hasTransaction && changesShard); i++) {
      CommandSpec next =
          CommandTable.standard().find(batch.bytes(), batch.offset(i, 0), batch.length(i, 0));
      if (next == null || !next.accepts(batch.argumentCount(i))) {
        continue;
      }
      hasTransaction |=
          next.name().equals("multi") || next.runsScript() && !next.name().equals("exec");
      if (!next.keySpecs().isEmpty()) {
        int nextShard = CommandShard.of(core.routing(), batch, i, next);
        firstShard = firstShard == SlotRouting.ANY_SHARD ? nextShard : firstShard;
        changesShard |= nextShard != firstShard;
      }
    }
    // A cross-shard transaction would wait for the channels' shard.
    return hasTransaction && changesShard && !core.isChannelShardOverdue();
  }

  boolean mayJoinGroup(ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    if (session.transaction.isOpen()) {
      Route route = routes.of(spec);
      return spec.name().equals("exec")
          || route != Route.ALWAYS_LOCAL && route != Route.TRANSACTION && route != Route.WAIT;
    }
    // A single-shard command joins only if that keeps the group open for another transaction.
    int last = Math.min(batch.size() - 1, command + MAX_PLAIN_RUN);
    for (int i = command; i <= last; i++) {
      CommandSpec next =
          i == command ? spec : table.find(batch.bytes(), batch.offset(i, 0), batch.length(i, 0));
      if (next == null || !next.accepts(batch.argumentCount(i))) {
        return false;
      }
      Route route = routes.of(next);
      if (route != Route.ONE_SHARD && route != Route.MANY_KEYS) {
        return next.name().equals("multi");
      }
      if (next.runsScript()
          || CommandShard.of(core.routing(), batch, i, next) == SlotRouting.CROSS) {
        return route == Route.ONE_SHARD || session.isAtomic();
      }
    }
    return false;
  }
}
