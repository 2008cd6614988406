package io.vedette.node.proxy.routing;

import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.client.ProxyTransaction;
import io.vedette.node.proxy.client.SlotRouting;
import io.vedette.node.proxy.gather.Scatter;
import io.vedette.node.proxy.local.LocalCommands;
import io.vedette.node.proxy.local.ProxyUsers;
import io.vedette.node.proxy.upstream.codec.BufferedRequest;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.WaitArguments;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.Decimal;
import java.util.Locale;

/**
 * Handles MULTI, EXEC, DISCARD, WATCH and UNWATCH, and queues the commands of an open transaction
 * according to their {@link QueueMode}. Does no I/O; there is one instance per event loop.
 */
final class TransactionRouter {
  /** The shortest timeout of WAIT and WAITAOF; 0 would mean no limit. */
  private static final long MIN_WAIT_MS = 1;

  private final ProxyCore core;
  private final RouteTable routes;
  private final Scatter scatter;
  private final LocalCommands local;
  private final ScriptBroadcast scripts;

  TransactionRouter(
      ProxyCore core,
      RouteTable routes,
      Scatter scatter,
      LocalCommands local,
      ScriptBroadcast scripts) {
    this.core = core;
    this.routes = routes;
    this.scatter = scatter;
    this.local = local;
    this.scripts = scripts;
  }

  /**
   * Starts a command of {@link Route#TRANSACTION}.
   *
   * @return false if it has to wait until all earlier commands are answered
   */
  boolean control(ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    ProxyTransaction transaction = session.transaction;
    switch (spec.name()) {
      case "multi" -> transaction.multi(local.registry().keySampler());
      case "discard" -> transaction.discard();
      case "unwatch" -> {
        if (transaction.isOpen()) {
          queue(session, batch, command, spec);
        } else {
          transaction.unwatch();
        }
      }
      case "exec" -> {
        if (transaction.flushesScripts()) {
          scripts.forget();
        }
        return transaction.exec();
      }
      default -> {
        return watch(session, batch, command, spec);
      }
    }
    return true;
  }

  private boolean watch(ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    ProxyTransaction transaction = session.transaction;
    if (session.hasUnanswered()
        && !transaction.isOpen()
        && !transaction.watchesOnlyAt(CommandShard.of(core.routing(), batch, command, spec))) {
      return false;
    }
    transaction.watch(batch, command);
    return true;
  }

  /** Adds a command to the session's open transaction, or refuses it. */
  void queue(ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    ProxyTransaction transaction = session.transaction;
    switch (routes.queueModeOf(spec)) {
      case BLOCK -> queueInBlock(session, batch, command, spec);
      case READS_ALL_SHARDS -> transaction.queueForAllShards(batch, command, false, false);
      case CHANGES_ALL_SHARDS -> {
        if (spec.name().equals("script|flush")) {
          transaction.addScriptFlush();
        } else if (Scatter.isFlush(spec, batch, command)) {
          transaction.addKeyFlush();
        }
        transaction.queueForAllShards(batch, command, spec.isWrite(), true);
      }
      case SELECT -> {
        int database = local.databaseOf(batch, command);
        if (database >= 0) {
          transaction.queueSelect(batch, command, database);
        } else {
          defer(session, batch, command, spec);
        }
      }
      case DEFERRED -> defer(session, batch, command, spec);
      case READS_ALL_SHARDS_IF_ATOMIC -> {
        if (session.isAtomic()) {
          transaction.queueForAllShards(batch, command, false, false);
        } else {
          deferIfSharded(session, batch, command, spec);
        }
      }
      case DEFERRED_IF_SHARDED -> deferIfSharded(session, batch, command, spec);
      case REFUSED ->
          transaction.refuse(
              "ERR "
                  + spec.name().toUpperCase(Locale.ROOT).replace('|', ' ')
                  + " inside MULTI is not possible through the proxy");
    }
  }

  private void deferIfSharded(
      ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    if (core.routing().shards() > 1) {
      defer(session, batch, command, spec);
    } else {
      queueInBlock(session, batch, command, spec);
    }
  }

  private void queueInBlock(
      ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    ProxyTransaction transaction = session.transaction;
    Route route = routes.of(spec);
    boolean hasKeys =
        route == Route.PUBLISH
            || !spec.keySpecs().isEmpty()
                && (!spec.has(CommandFlag.NO_MANDATORY_KEYS)
                    || spec.keysIn(batch, command, 0).length > 0);
    int shard =
        hasKeys ? CommandShard.of(core.routing(), batch, command, spec) : SlotRouting.ANY_SHARD;
    if (route == Route.SORT
        && (SortPatterns.mayCrossShards(core.routing(), batch, command)
            || session.info().isWatching() && SortPatterns.readsExternalKeys(batch, command))) {
      shard = SlotRouting.CROSS;
    }
    boolean needsShardAclCheck =
        spec.runsScript() || route == Route.SORT && SortPatterns.readsExternalKeys(batch, command);
    CommandBatch aclWrapped =
        needsShardAclCheck ? ProxyUsers.wrapForAclCheck(session.info(), batch, command) : null;
    if (route == Route.PUBLISH) {
      transaction.addMessage(shard);
      if (core.routing().mayForward(spec, batch, command)
          && !PipelineRules.startsCrossShardRun(core, batch, command, transaction.shard())) {
        shard = SlotRouting.ANY_SHARD;
      }
    } else if (spec.runsScript()) {
      transaction.addScript(ScriptLookup.scopeOf(core, session, batch, command, spec, shard));
    }
    transaction.sampleKeys(batch, command, spec);
    boolean writes = RouteTable.kindOf(spec) == Kind.WRITE;
    if (aclWrapped == null) {
      transaction.queue(batch, command, shard, writes);
    } else {
      transaction.queue(aclWrapped, 0, shard, writes);
    }
    if (spec.runsScript() && core.routing().shards() > 1) {
      // The shard of the script's keys needs it too, because another shard may coordinate.
      scripts.broadcastIfNeeded(batch, command, spec, SlotRouting.CROSS, session);
    }
  }

  private void defer(ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    if (routes.of(spec) == Route.WAIT) {
      session.crossShard.requireAppliedCommits();
    }
    // The batch is reused for the client's next read, so the command is copied.
    byte[] request = CommandText.of(batch, command);
    session.transaction.defer(
        () -> runDeferred(session, BufferedRequest.parse(request, 0, request.length, -1), spec),
        request.length);
  }

  private void runDeferred(ProxySession session, CommandBatch batch, CommandSpec spec) {
    switch (routes.of(spec)) {
      case LOCAL, SNAPSHOT -> local.run(session, batch, 0, spec);
      case ALL_SHARDS ->
          scatter.all(session, batch, 0, spec, local.localContribution(session, batch, 0, spec));
      case SCAN -> scatter.scan(session, batch, 0);
      case WAIT -> scatter.await(session, withoutWaiting(batch), 0, spec);
      case TRANSACTION -> {
        // UNWATCH has nothing left to do: EXEC ends all watches.
        session.ok();
      }
      default -> throw new IllegalStateException(spec + " cannot be deferred");
    }
  }

  /**
   * Rewrites WAIT or WAITAOF to ask for no replicas with the shortest timeout, so that it reports
   * the current counts. Invalid arguments stay, to get their usual error. WAITAOF's numlocal stays
   * too, since a shard without an append-only file must refuse it.
   */
  private CommandBatch withoutWaiting(CommandBatch wait) {
    int numbers = wait.argumentCount(0) - 1;
    CommandBatch rewritten = new CommandBatch();
    rewritten.add(wait.copy(0, 0, Integer.MAX_VALUE));
    for (int i = 0; i < numbers; i++) {
      byte[] argument = wait.copy(0, i + 1, Integer.MAX_VALUE);
      boolean isNumber = Decimal.isLong(argument, 0, argument.length);
      long value = isNumber ? Decimal.parse(argument, 0, argument.length) : 0;
      if (i < numbers - 2
          || WaitArguments.refusal(i, numbers, isNumber, value, core.nowMs()) != null) {
        rewritten.add(argument);
      } else {
        rewritten.add(i == numbers - 1 ? MIN_WAIT_MS : 0);
      }
    }
    rewritten.complete();
    return rewritten;
  }
}
